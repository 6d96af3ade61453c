package org.quorate.clusterfs.tree;

/** The persistent storage of a tree. */
public interface TreeStore {
    /**
     * Stores a change atomically, before it becomes visible.
     *
     * @throws StoreException if it could not be stored; the tree then accepts no operation until {@link #probe}
     *     succeeds
     */
    void commit(Change change) throws StoreException;

    /**
     * Checks whether changes can be stored again after a failure.
     *
     * @throws StoreException if they still cannot
     */
    default void probe() throws StoreException {
        // A store that cannot check this lets the next change try.
    }

    /** A store that discards everything, for tests and simulations without a disk. */
    TreeStore NONE = change -> {};
}
