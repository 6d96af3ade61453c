/**
 * Provides the mechanics of calling C functions: linking, errno, memory and structure offsets. This package is not
 * exported.
 */
@NullMarked
package org.quorate.posix.libc;

import org.jspecify.annotations.NullMarked;
