package org.quorate.pmxcfs.owner;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** Wraps another {@link Writing}, and adds the periodic maintenance of the underlying store. */
public final class StoreTickingTreeWriter implements Writing {
    private final Writing writing;
    private final LongConsumer upkeep;
    private final WallClock clock;

    /**
     * Creates the wrapper.
     *
     * @param upkeep is called about once a second with the seconds on a monotonic clock
     */
    public StoreTickingTreeWriter(Writing writing, LongConsumer upkeep, WallClock clock) {
        this.writing = writing;
        this.upkeep = upkeep;
        this.clock = clock;
    }

    @Override
    public boolean isQuorate() {
        return writing.isQuorate();
    }

    @Override
    public boolean onlySends() {
        return writing.onlySends();
    }

    @Override
    public void change(Operation operation, Consumer<Result> caller) {
        writing.change(operation, caller);
    }

    @Override
    public void append(TreePath path, byte[] data, Consumer<Result> caller) {
        writing.append(path, data, caller);
    }

    @Override
    public void sync(Consumer<Result> caller) {
        writing.sync(caller);
    }

    @Override
    public boolean acceptStaleFiles() {
        return writing.acceptStaleFiles();
    }

    @Override
    public boolean markQuorumForced() {
        return writing.markQuorumForced();
    }

    @Override
    public void tellOthers(int subtype, byte[] body) {
        writing.tellOthers(subtype, body);
    }

    @Override
    public Optional<ReplicationProgress> progress() {
        return writing.progress();
    }

    @Override
    public void tick() {
        writing.tick();
        upkeep.accept(clock.now().elapsed());
    }
}
