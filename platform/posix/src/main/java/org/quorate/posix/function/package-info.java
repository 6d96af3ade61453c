/** Functions of foreign libraries and for them. */
@NullMarked
package org.quorate.posix.function;

import org.jspecify.annotations.NullMarked;
