/** Contains all of Quorate's native calls, which use java.lang.foreign. */
@NullMarked
package org.quorate.posix;

import org.jspecify.annotations.NullMarked;
