/** Provides file operations for durability and mutual exclusion, such as atomic replacement and lock files. */
@NullMarked
package org.quorate.posix.file;

import org.jspecify.annotations.NullMarked;
