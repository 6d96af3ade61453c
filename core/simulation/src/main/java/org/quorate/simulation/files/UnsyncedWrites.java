package org.quorate.simulation.files;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import org.quorate.base.RandomSource;

/** The writes to one file that are only in the page cache. A power loss undoes a suffix of them. */
final class UnsyncedWrites {
    /** The default of {@code vm.dirty_expire_centisecs}. */
    private static final long WRITEBACK_NANOS = 30_000_000_000L;

    private final DiskLatency disk;
    private final ArrayDeque<Runnable> undos = new ArrayDeque<>();

    /** The number of writes that have reached the disk. */
    private long synced;

    /** The delays, in ns, for which a sync has been scheduled. */
    private final Set<Long> scheduled = new HashSet<>();

    UnsyncedWrites(DiskLatency disk) {
        this.disk = disk;
    }

    /** Records a write of the owner thread, and how to undo it. */
    void add(Runnable undo) {
        undos.add(undo);
        disk.ownerWrites();
        syncWithin(WRITEBACK_NANOS);
    }

    /** Begins a sync after at most this many ns. */
    void syncWithin(long nanos) {
        if (scheduled.add(nanos)) {
            disk.completeAfter(nanos, () -> {
                scheduled.remove(nanos);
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
        scheduled.clear();
    }
}
