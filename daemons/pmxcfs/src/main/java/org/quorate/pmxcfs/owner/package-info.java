/**
 * The thread that owns the tree, the status and their group memberships:
 * {@link org.quorate.pmxcfs.owner.FileSystemThread}. The threads of the mount and of connections submit tasks to it and
 * wait for the results.
 */
@NullMarked
package org.quorate.pmxcfs.owner;

import org.jspecify.annotations.NullMarked;
