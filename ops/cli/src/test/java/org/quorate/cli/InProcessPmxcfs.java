package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.control.ControlServer;
import org.quorate.pmxcfs.files.DebugSwitch;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.Owner;
import org.quorate.pmxcfs.owner.FileSystemThread;
import org.quorate.pmxcfs.owner.LocalModeTreeWriter;
import org.quorate.pmxcfs.owner.WallClock;
import org.quorate.pmxcfs.store.DatabaseException;
import org.quorate.pmxcfs.store.WalBackedDatabase;
import org.quorate.posix.file.ExclusiveFileLock;

/** A pmxcfs without a mount that runs in this process. Its database, lock and socket are in one directory. */
final class InProcessPmxcfs implements AutoCloseable {
    private final ExclusiveFileLock lock;
    private final WalBackedDatabase database;
    private final FileSystemThread thread;
    private final ControlServer server;

    private InProcessPmxcfs(Path directory, WallClock clock, Function<Tree, Writing> writing) throws Exception {
        lock = ExclusiveFileLock.open(directory.resolve(".pmxcfs.lockfile"));
        assertThat(lock.tryLock()).isZero();
        database = WalBackedDatabase.open(database(directory), WalBackedDatabase.Settings.DEFAULT, LogSink.NONE);
        Tree tree = database.loadTree(new Stamp(0, 1, 0));
        thread = new FileSystemThread(
                        tree, new NodeStatus("n", 1, 1, LogSink.NONE), writing.apply(tree), clock, failure -> {
                            throw new AssertionError(failure);
                        })
                .start();
        MountedFiles files = new MountedFiles(thread, "n", new Owner(Owner.ROOT, 33), DebugSwitch.NONE);
        server = ControlServer.at(socket(directory), thread, files, database(directory), LogSink.NONE);
    }

    static InProcessPmxcfs in(Path directory) throws Exception {
        return in(directory, WallClock.SYSTEM);
    }

    static InProcessPmxcfs in(Path directory, WallClock clock) throws Exception {
        return new InProcessPmxcfs(
                directory, clock, tree -> new LocalModeTreeWriter(tree, done -> done.accept(true), clock));
    }

    /** Starts a node that has, or is given, this cluster ID. */
    static InProcessPmxcfs withId(Path directory, String id) throws Exception {
        return new InProcessPmxcfs(directory, WallClock.SYSTEM, tree -> {
            assertThat(new ClusterId(id).writeTo(tree, new Stamp(0, 1, 0))).isTrue();
            return new LocalModeTreeWriter(tree, done -> done.accept(true), WallClock.SYSTEM);
        });
    }

    static InProcessPmxcfs withoutQuorum(Path directory) throws Exception {
        return new InProcessPmxcfs(directory, WallClock.SYSTEM, _ -> new NoQuorum());
    }

    static InProcessPmxcfs onDisk(Path directory, BackgroundSync disk) throws Exception {
        return new InProcessPmxcfs(
                directory, WallClock.SYSTEM, tree -> new LocalModeTreeWriter(tree, disk, WallClock.SYSTEM));
    }

    static InProcessPmxcfs awaitingNode3(Path directory) throws Exception {
        return new InProcessPmxcfs(directory, WallClock.SYSTEM, _ -> new Stale());
    }

    /** Starts a quorate node whose replication is in this state. */
    static InProcessPmxcfs reporting(Path directory, ReplicationProgress progress) throws Exception {
        return new InProcessPmxcfs(directory, WallClock.SYSTEM, _ -> new NoQuorum() {
            @Override
            public boolean isQuorate() {
                return true;
            }

            @Override
            public Optional<ReplicationProgress> progress() {
                return Optional.of(progress);
            }
        });
    }

    /** Lets every change time out, as a quorate node does that waits for newer files. */
    private static final class Stale extends NoQuorum {
        private List<Integer> awaited = List.of(3);

        @Override
        public boolean isQuorate() {
            return true;
        }

        @Override
        public void change(Operation operation, Consumer<Result> caller) {
            caller.accept(Result.refused(Errno.EBUSY));
        }

        @Override
        public Optional<ReplicationProgress> progress() {
            return Optional.of(new ReplicationProgress(SyncMode.SYNCED, true, 1, "", awaited, false, 1, awaited));
        }

        @Override
        public boolean markQuorumForced() {
            return false;
        }

        @Override
        public boolean acceptStaleFiles() {
            awaited = List.of();
            return true;
        }
    }

    /** Refuses every change, as a node in a minority does. */
    private static class NoQuorum implements Writing {
        @Override
        public boolean isQuorate() {
            return false;
        }

        @Override
        public void change(Operation operation, Consumer<Result> caller) {
            caller.accept(Result.refused(Errno.EACCES));
        }

        @Override
        public void append(TreePath path, byte[] data, Consumer<Result> caller) {
            caller.accept(Result.refused(Errno.EACCES));
        }

        @Override
        public void sync(Consumer<Result> caller) {
            caller.accept(Result.refused(Errno.EBUSY));
        }

        @Override
        public void tellOthers(int subtype, byte[] body) {
            // There are no other nodes.
        }

        @Override
        public void tick() {
            // Nothing is waiting.
        }
    }

    static Path database(Path directory) {
        return directory.resolve("config.db");
    }

    static Path socket(Path directory) {
        return directory.resolve("socket");
    }

    @Override
    public void close() throws DatabaseException {
        server.close();
        thread.close();
        database.close();
        lock.close();
    }
}
