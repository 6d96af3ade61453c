/** Supports calls into native libraries and callbacks from them. */
@NullMarked
package org.quorate.posix.function;

import org.jspecify.annotations.NullMarked;
