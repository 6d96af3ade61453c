/** Finds facts out: from this machine, its daemons and other nodes, each within a time. */
@NullMarked
package org.quorate.diagnosis.gather;

import org.jspecify.annotations.NullMarked;
