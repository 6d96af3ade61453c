/** The mount: the kernel's requests (fuse(4)), and what it may keep of the answers. */
@NullMarked
package org.quorate.pmxcfs.fuse;

import org.jspecify.annotations.NullMarked;
