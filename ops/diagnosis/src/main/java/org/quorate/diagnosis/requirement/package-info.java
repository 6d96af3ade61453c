/** Finds out whether this machine has what the HA services need. It starts no service, and writes no file. */
@NullMarked
package org.quorate.diagnosis.requirement;

import org.jspecify.annotations.NullMarked;
