/** The two daemons. */
@NullMarked
package org.quorate.qnet;

import org.jspecify.annotations.NullMarked;
