package org.quorate.clusterfs.tree;

/**
 * Is notified before entries change, while cached copies of them are still valid. It may block while it invalidates
 * those copies.
 */
public interface TreeWatcher {
    /** Is called before this entry is changed, moved or removed. */
    void changing(Entry entry);

    /** Is called before a change that may affect any entry. */
    void changingAll();

    /** A watcher that has nothing to invalidate. */
    TreeWatcher NONE = new TreeWatcher() {
        @Override
        public void changing(Entry entry) {}

        @Override
        public void changingAll() {}
    };
}
