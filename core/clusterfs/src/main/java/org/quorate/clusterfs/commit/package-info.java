/**
 * The commit log: changes that the group has delivered and that are not yet known to be on enough nodes. A node stores such a change
 * here, acknowledges it to the others, and applies it to the tree only when it is committed. So the tree never shows a change that a
 * later quorum could lack. docs/internals/filesystem-guarantees.md#why-a-committed-change-survives has the protocol and the argument for it.
 */
@NullMarked
package org.quorate.clusterfs.commit;

import org.jspecify.annotations.NullMarked;
