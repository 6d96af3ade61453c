package org.quorate.clusterfs.tree;

/** Saves a tree that has lost a merge, so that the operator can restore the changes that only this tree has. */
public interface ConflictArchive {
    /**
     * Stores a copy of the tree. The copy is on the disk when this method returns. Called on the thread that owns the tree.
     *
     * @param commonVersion the last tree version that both sides of the merge had, unsigned; it may be too high if the divergence
     *     was only detected from the entries
     * @return the path of the copy, for the log
     * @throws StoreException if the copy could not be stored, for example because the disk is full; the caller must then not
     *     replace the tree
     */
    String keep(Tree tree, long commonVersion) throws StoreException;
}
