/** Implements the local resource manager, which runs the services of one node. */
@NullMarked
package org.quorate.ha.lrm;

import org.jspecify.annotations.NullMarked;
