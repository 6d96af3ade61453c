/** Describes the status files through which the master and the LRMs communicate. */
@NullMarked
package org.quorate.ha.status;

import org.jspecify.annotations.NullMarked;
