/** Pauses and kills the services of a node that has lost its lease, and verifies that they can do nothing any more. */
@NullMarked
package org.quorate.ha.daemons.containment;

import org.jspecify.annotations.NullMarked;
