/** Provides the operations that are common to all kinds of file descriptors. */
@NullMarked
package org.quorate.posix.descriptor;

import org.jspecify.annotations.NullMarked;
