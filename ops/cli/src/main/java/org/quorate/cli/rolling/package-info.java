/** The command {@code quorate rolling}. */
@NullMarked
package org.quorate.cli.rolling;

import org.jspecify.annotations.NullMarked;
