package org.quorate.clusterfs.commit;

import java.util.function.Consumer;

/** Syncs this node's tree and commit log to disk without blocking the owner thread. */
@FunctionalInterface
public interface BackgroundSync {
    /**
     * Starts to sync everything that has been stored for the tree so far, and then the commit log. It returns at once.
     * Calls may overlap, and several may share one sync that began after all of them.
     *
     * @param done is called on the owner thread with whether both are on disk; it is not called while the disk hangs
     */
    void start(Consumer<Boolean> done);
}
