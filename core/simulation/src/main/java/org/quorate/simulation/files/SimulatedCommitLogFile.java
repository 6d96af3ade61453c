package org.quorate.simulation.files;

import java.io.ByteArrayOutputStream;
import java.util.function.BooleanSupplier;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.tree.StoreException;

/** The file of one machine's commit log. It outlives the process. While the disk fails, an append leaves half a record. */
final class SimulatedCommitLogFile implements CommitLogStorage {
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private final BooleanSupplier isFailing;

    SimulatedCommitLogFile(BooleanSupplier isFailing) {
        this.isFailing = isFailing;
    }

    @Override
    public byte[] read() {
        return content.toByteArray();
    }

    @Override
    public void replace(byte[] next) throws StoreException {
        failIfBroken();
        content.reset();
        content.writeBytes(next);
    }

    @Override
    public void append(byte[] record, boolean isDurable) throws StoreException {
        content.write(record, 0, isFailing.getAsBoolean() ? record.length / 2 : record.length);
        failIfBroken();
    }

    private void failIfBroken() throws StoreException {
        if (isFailing.getAsBoolean()) {
            throw new StoreException("cannot write the commit log: disk I/O error");
        }
    }
}
