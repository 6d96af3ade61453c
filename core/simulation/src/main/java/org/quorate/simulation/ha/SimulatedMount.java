package org.quorate.simulation.ha;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;

/** {@code /etc/pve} as one process sees it. Each system call is a separate request to the machine's real file system. */
final class SimulatedMount implements ClusterFileSystem {
    private final HaMachine machine;
    private final SimulatedThreads threads;
    private final int boot;
    private final String temporarySuffix;

    SimulatedMount(HaMachine machine, SimulatedThreads threads, String writer) {
        this.machine = machine;
        this.threads = threads;
        boot = machine.boots();
        temporarySuffix = ".tmp." + writer;
    }

    /**
     * Begins a system call, which blocks while the mount hangs or its process is paused.
     *
     * @throws HaException if nothing is mounted
     */
    SimulatedPmxcfsProcess enter(CallKind kind) {
        SimulatedThread thread = threads.current();
        thread.enter(kind);
        while (true) {
            SimulatedPmxcfsProcess process = machine.files().process();
            if (process == null || machine.boots() != boot) {
                throw notConnected();
            } else if (machine.isMountHanging()) {
                thread.await(machine::afterMountHang);
            } else if (process.isPaused()) {
                thread.await(process::afterPause);
            } else {
                return process;
            }
        }
    }

    HaMachine machine() {
        return machine;
    }

    long wallClock() {
        return machine.files().wallClock();
    }

    private static HaException notConnected() {
        return new HaException("Transport endpoint is not connected");
    }

    private @Nullable Entry find(String path) {
        return enter(CallKind.CALL).tree().find(TreePath.of(path));
    }

    /** Makes a change. Returns false if it fails with the tolerated error, and throws for any other. */
    private boolean change(Operation operation, @Nullable Errno tolerated) {
        CallKind kind = operation instanceof Operation.Rename
                ? CallKind.RENAME
                : operation.path().isBelowLockDirectory() ? CallKind.LOCK : CallKind.CALL;
        return change(kind, List.of(operation), tolerated);
    }

    private boolean change(CallKind kind, List<Operation> operations, @Nullable Errno tolerated) {
        SimulatedPmxcfsProcess process = enter(kind);
        @Nullable Result[] answer = new Result[1];
        threads.current()
                .await(done -> process.request(operations, result -> {
                    answer[0] = result;
                    done.run();
                }));
        Result result = answer[0];
        if (result == null) {
            throw notConnected();
        }
        if (!result.isOk() && result.errno() != tolerated) {
            throw new HaException(String.valueOf(result.errno()));
        }
        return result.isOk();
    }

    @Override
    public Optional<String> read(String path) {
        return Optional.ofNullable(find(path)).map(file -> SurrogateEscape.decode(file.content()));
    }

    @Override
    public void write(String path, String content) {
        byte[] bytes = SurrogateEscape.encode(content);
        // To a reader, one write that replaces the content is the same as the rename below, at a third of the cost.
        if (find(path) != null
                && change(
                        CallKind.RENAME,
                        List.of(new Operation.Write(TreePath.of(path), 0, bytes, true)),
                        Errno.ENOENT)) {
            return;
        }
        TreePath temporary = TreePath.of(path + temporarySuffix);
        // Each operation fails if the one before it does, so all can share one trip of the token.
        change(
                CallKind.RENAME,
                List.of(
                        new Operation.Create(temporary),
                        new Operation.Write(temporary, 0, bytes, true),
                        new Operation.Rename(temporary, TreePath.of(path))),
                null);
    }

    @Override
    public void rename(String from, String to) {
        change(new Operation.Rename(TreePath.of(from), TreePath.of(to)), null);
    }

    @Override
    public void delete(String path) {
        if (find(path) != null) {
            change(new Operation.Delete(TreePath.of(path)), Errno.ENOENT);
        }
    }

    @Override
    public boolean createDirectory(String path) {
        // The kernel looks the name up first, and sends no request if it exists.
        return find(path) == null && change(new Operation.MakeDirectory(TreePath.of(path)), Errno.EEXIST);
    }

    @Override
    public OptionalLong modificationTime(String path) {
        Entry entry = find(path);
        return entry == null ? OptionalLong.empty() : OptionalLong.of(Integer.toUnsignedLong(entry.mtime()));
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        change(new Operation.SetMtime(TreePath.of(path), (int) seconds), null);
    }
}
