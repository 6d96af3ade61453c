/** Backup, restore and copying of the tree, from a running file system or a database. */
@NullMarked
package org.quorate.pmxcfs.backup;

import org.jspecify.annotations.NullMarked;
