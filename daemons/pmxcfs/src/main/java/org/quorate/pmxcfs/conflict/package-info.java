/** Compares a tree that lost a merge with the current tree, and restores paths from it. */
@NullMarked
package org.quorate.pmxcfs.conflict;

import org.jspecify.annotations.NullMarked;
