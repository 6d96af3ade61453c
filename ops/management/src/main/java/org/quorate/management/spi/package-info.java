/** The interfaces through which the operations reach a machine. The package {@code linux} implements them, and so does the simulation. */
@NullMarked
package org.quorate.management.spi;

import org.jspecify.annotations.NullMarked;
