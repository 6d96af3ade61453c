/** The doctor: runs every check over the facts of a cluster. */
@NullMarked
package org.quorate.diagnosis;

import org.jspecify.annotations.NullMarked;
