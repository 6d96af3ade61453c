/** Provides memory that is shared between processes: mapped files and the semaphores in them. */
@NullMarked
package org.quorate.posix.memory;

import org.jspecify.annotations.NullMarked;
