package org.quorate.clusterfs.replication;

import java.util.function.Consumer;
import org.quorate.clusterfs.commit.BackgroundSync;

/** A background sync whose result can be dropped, because it may arrive after its exchange or ring has ended. */
final class CancellableSync {
    private final BackgroundSync disk;
    private long generation;
    private boolean isRunning;

    CancellableSync(BackgroundSync disk) {
        this.disk = disk;
    }

    /** Starts a sync, and drops the result of the previous one. */
    void start(Consumer<Boolean> done) {
        long startedIn = ++generation;
        isRunning = true;
        disk.start(isSynced -> {
            if (isRunning && startedIn == generation) {
                isRunning = false;
                done.accept(isSynced);
            }
        });
    }

    /** Drops the result. The disk is still synced. */
    void cancel() {
        isRunning = false;
    }

    /** Returns whether a result is awaited. */
    boolean isRunning() {
        return isRunning;
    }
}
