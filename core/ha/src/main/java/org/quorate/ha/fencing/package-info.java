/** Decides, for the safe policy, what is proven about other nodes and about this partition. */
@NullMarked
package org.quorate.ha.fencing;

import org.jspecify.annotations.NullMarked;
