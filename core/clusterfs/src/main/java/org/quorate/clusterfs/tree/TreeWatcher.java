package org.quorate.clusterfs.tree;

/** Who has given copies of entries away is told while those are still right, and may take his time to call them back. */
public interface TreeWatcher {
    /** This entry is about to be changed, moved or removed. */
    void changing(Entry entry);

    /** Any entry may be about to be. */
    void changingAll();

    /** Has no copies. */
    TreeWatcher NONE = new TreeWatcher() {
        @Override
        public void changing(Entry entry) {}

        @Override
        public void changingAll() {}
    };
}
