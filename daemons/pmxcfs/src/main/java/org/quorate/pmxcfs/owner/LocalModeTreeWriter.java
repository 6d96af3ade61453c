package org.quorate.pmxcfs.owner;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/** Applies changes in local mode, where there is no group and this node alone is quorate (spec 60 §1.3). */
public final class LocalModeTreeWriter implements Writing {
    private static final int NO_NODE = 0;

    private static final int SYNC_TIMEOUT_SECONDS = 30;

    private record PendingSync(long deadline, Consumer<Result> caller) {}

    private final Tree tree;
    private final BackgroundSync disk;
    private final WallClock clock;
    private final Queue<PendingSync> syncs = new ArrayDeque<>();

    public LocalModeTreeWriter(Tree tree, BackgroundSync disk, WallClock clock) {
        this.disk = disk;
        this.tree = tree;
        this.clock = clock;
    }

    @Override
    public boolean isQuorate() {
        return true;
    }

    @Override
    public void change(Operation operation, Consumer<Result> caller) {
        caller.accept(tree.applyLocally(
                operation, new Stamp(NO_NODE, clock.now().clock(), clock.now().elapsed())));
    }

    @Override
    public void append(TreePath path, byte[] data, Consumer<Result> caller) {
        change(Operation.Write.atEnd(path, tree.find(path), data), caller);
    }

    @Override
    public void sync(Consumer<Result> caller) {
        PendingSync sync = new PendingSync(clock.now().elapsed() + SYNC_TIMEOUT_SECONDS, caller);
        syncs.add(sync);
        disk.start(isSynced -> {
            if (syncs.remove(sync)) {
                caller.accept(isSynced ? Result.OK : Result.refused(Errno.EIO));
            }
        });
    }

    @Override
    public void tellOthers(int subtype, byte[] body) {
        // There are no other nodes.
    }

    @Override
    public void tick() {
        while (!syncs.isEmpty() && syncs.element().deadline <= clock.now().elapsed()) {
            syncs.remove().caller.accept(Result.refused(Errno.EBUSY));
        }
        boolean _ = tree.tryStoreAgain();
    }
}
