/** The {@code quorate fs} commands and their output. */
@NullMarked
package org.quorate.cli.fs;

import org.jspecify.annotations.NullMarked;
