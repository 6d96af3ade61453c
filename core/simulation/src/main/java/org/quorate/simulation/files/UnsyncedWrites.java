package org.quorate.simulation.files;

import java.util.ArrayDeque;
import org.quorate.base.RandomSource;

/** The writes to one file that are only in the page cache. A power loss undoes a suffix of them. */
final class UnsyncedWrites {
    private final DiskLatency disk;
    private final long writebackNanos;
    private final ArrayDeque<Runnable> undos = new ArrayDeque<>();

    /** The number of writes that have reached the disk. */
    private long synced;

    private boolean isWritebackScheduled;

    /**
     * Creates an empty cache.
     *
     * @param writebackNanos the time after which a write is synced although nobody asks for that
     */
    UnsyncedWrites(DiskLatency disk, long writebackNanos) {
        this.disk = disk;
        this.writebackNanos = writebackNanos;
    }

    /** Records a write of the owner thread, and how to undo it. */
    void add(Runnable undo) {
        undos.add(undo);
        disk.ownerWrites();
        if (!isWritebackScheduled) {
            isWritebackScheduled = true;
            disk.completeAfter(writebackNanos, () -> {
                isWritebackScheduled = false;
                syncInBackground(() -> {});
            });
        }
    }

    /** Syncs the writes that have been made so far, and then runs the action. */
    void syncInBackground(Runnable done) {
        long end = synced + undos.size();
        disk.sync(() -> {
            markSynced(end);
            done.run();
        });
    }

    void syncOnOwnerThread() {
        markSynced(synced + undos.size());
        disk.ownerSyncs();
    }

    private void markSynced(long end) {
        for (; synced < end; synced++) {
            undos.removeFirst();
        }
    }

    /** Undoes none of the writes, all of them, or some of the latest ones. */
    void powerLost(RandomSource random) {
        int kept = switch (random.nextInt(4)) {
            case 0 -> undos.size();
            case 1 -> 0;
            default -> random.nextInt(undos.size() + 1);
        };
        markSynced(synced + kept);
        undos.reversed().forEach(Runnable::run);
        undos.clear();
        isWritebackScheduled = false;
    }
}
