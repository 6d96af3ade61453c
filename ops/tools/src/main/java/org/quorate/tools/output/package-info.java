/** Formats the output that the compatible tools share with Quorate's own commands. */
@NullMarked
package org.quorate.tools.output;

import org.jspecify.annotations.NullMarked;
