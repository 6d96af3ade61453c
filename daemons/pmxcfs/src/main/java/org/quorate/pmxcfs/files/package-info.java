/**
 * The files that callers of the mount see (spec 60 §6): the tree, with links and generated files at its top level.
 * {@link org.quorate.pmxcfs.files.MountedFiles} decides the result of each call, with the same errno values as pmxcfs.
 * It is independent of FUSE.
 */
@NullMarked
package org.quorate.pmxcfs.files;

import org.jspecify.annotations.NullMarked;
