/** What all kinds of file descriptors have in common. */
@NullMarked
package org.quorate.posix.descriptor;

import org.jspecify.annotations.NullMarked;
