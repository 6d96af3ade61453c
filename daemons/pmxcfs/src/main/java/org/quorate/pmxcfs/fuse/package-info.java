/** The FUSE mount: handling of the kernel's requests (fuse(4)), and control of what the kernel caches. */
@NullMarked
package org.quorate.pmxcfs.fuse;

import org.jspecify.annotations.NullMarked;
