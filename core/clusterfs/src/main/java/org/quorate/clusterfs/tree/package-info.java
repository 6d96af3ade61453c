/**
 * The in-memory file tree (spec 60 §2): entries and their versions, the operations with every check in pmxcfs's order,
 * the locks below {@code priv/lock}, the guest list, and the index and checksums with which nodes compare their trees.
 *
 * <p>{@link org.quorate.clusterfs.tree.Tree} is the entry point. It does no I/O itself: the writer and the time come
 * with each operation, and each change goes to a {@link org.quorate.clusterfs.tree.TreeStore} before it is visible. It
 * is confined to one thread. The {@link org.quorate.clusterfs.tree.Entry entries} that it returns are immutable and may
 * be shared.
 *
 * <p>Every node must decide each operation identically, even where pmxcfs's decision is odd, because the trees of
 * pmxcfs and Quorate nodes are compared by checksum. Where an operation would harm pmxcfs,
 * {@link org.quorate.clusterfs.tree.WriteAdmission} answers the caller before anything is sent, so that no node encounters
 * the case.
 */
@NullMarked
package org.quorate.clusterfs.tree;

import org.jspecify.annotations.NullMarked;
