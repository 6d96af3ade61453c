package org.quorate.simulation.files;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.tree.StoreException;

/**
 * The file of one machine's commit log. It outlives the process, and a power loss cuts off records that were not
 * synced. While the disk fails, an append leaves half a record.
 */
final class SimulatedCommitLogFile implements CommitLogStorage {
    private final List<byte[]> records = new ArrayList<>();
    private final UnsyncedWrites unsynced;
    private final BooleanSupplier isFailing;

    SimulatedCommitLogFile(DiskLatency disk, BooleanSupplier isFailing) {
        this.unsynced = new UnsyncedWrites(disk);
        this.isFailing = isFailing;
    }

    UnsyncedWrites unsynced() {
        return unsynced;
    }

    @Override
    public byte[] read() {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        records.forEach(content::writeBytes);
        return content.toByteArray();
    }

    @Override
    public void replace(byte[] next) throws StoreException {
        failIfBroken();
        records.clear();
        records.add(next);
        unsynced.syncOnOwnerThread();
    }

    @Override
    public void append(byte[] record, boolean isDurable) throws StoreException {
        records.add(isFailing.getAsBoolean() ? Arrays.copyOf(record, record.length / 2) : record);
        unsynced.add(records::removeLast);
        failIfBroken();
        if (isDurable) {
            unsynced.syncOnOwnerThread();
        }
    }

    private void failIfBroken() throws StoreException {
        if (isFailing.getAsBoolean()) {
            throw new StoreException("cannot write the commit log: disk I/O error");
        }
    }
}
