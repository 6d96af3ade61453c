package org.quorate.system.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.files.RecordedFileCall.Outcome;

/** The mount of one node, which records each call and its outcome. Any thread may make calls, also while pmxcfs is restarted. */
final class RecordedMount {
    private static final String CONF = "totem {\n  cluster_name: soak\n  config_version: 1\n}\n";

    private final int node;
    private final PmxcfsNode process;
    private final Queue<RecordedFileCall> attempts = new ConcurrentLinkedQueue<>();

    /** The path contains the process id, so it differs for each start. It is null while pmxcfs is down. */
    private volatile @Nullable Path root;

    RecordedMount(int node, PmxcfsNode process) {
        this.node = node;
        this.process = process;
    }

    /** A change that one system call makes. */
    interface Change {
        void make(Path root) throws IOException;
    }

    /** A call that returns the value to record. */
    interface Call {
        String run(Path root) throws IOException;
    }

    int node() {
        return node;
    }

    PmxcfsNode process() {
        return process;
    }

    void start() {
        startAll(List.of(this));
    }

    /** Starts these at the same time, and waits until all are mounted. */
    static void startAll(List<RecordedMount> mounts) {
        PmxcfsNode.startAll(mounts.stream().map(RecordedMount::process).toList(), CONF);
        mounts.forEach(mount -> mount.root = mount.process.path(""));
    }

    void stop() {
        root = null;
        if (process.stop() != 0) {
            throw new AssertionError(process + " did not exit cleanly:\n" + process.log());
        }
    }

    void kill() {
        root = null;
        process.kill();
    }

    Outcome change(RecordedFileCall.Kind kind, String target, String value, Change change) {
        return record(kind, target, value, mount -> {
            change.make(mount);
            return value;
        });
    }

    Outcome read(RecordedFileCall.Kind kind, String target, Call read) {
        return record(kind, target, "", read);
    }

    private Outcome record(RecordedFileCall.Kind kind, String target, String valueOnFailure, Call call) {
        Path mount = root;
        if (mount == null) {
            // No call is made, so there is nothing to record, and the caller may be sure that nothing happened.
            return Outcome.DENIED;
        }
        String value = valueOnFailure;
        Outcome outcome = Outcome.ACKNOWLEDGED;
        boolean isCurrent = process.isCurrent();
        long begin = RecordedFileCall.now();
        try {
            value = call.run(mount);
        } catch (IOException failure) {
            boolean isBusy = String.valueOf(failure.getMessage()).endsWith("Device or resource busy");
            outcome = isBusy && isCurrent ? Outcome.DENIED : outcomeOf(failure, kind, mount.equals(root));
        }
        attempts.add(new RecordedFileCall(kind, node, target, value, begin, RecordedFileCall.now(), outcome));
        return outcome;
    }

    private static Outcome outcomeOf(IOException failure, RecordedFileCall.Kind kind, boolean isStillMounted) {
        return switch (failure) {
            case AccessDeniedException _ -> Outcome.DENIED;
            case FileAlreadyExistsException _ when kind == RecordedFileCall.Kind.LOCK -> Outcome.TAKEN;
            case NoSuchFileException _ when isStillMounted -> Outcome.MISSING;
            // Java reports the errno of write(2) only as its text.
            default -> "Permission denied".equals(failure.getMessage()) ? Outcome.DENIED : Outcome.UNKNOWN;
        };
    }

    /** Returns whether a change has been acknowledged that began after this time of {@link RecordedFileCall#now}. */
    boolean hasChangedSince(long nanos) {
        return attempts.stream()
                .anyMatch(call -> call.beginNanos() > nanos && call.kind().isChange() && call.isAcknowledged());
    }

    /** Returns the calls since {@link #takeAttempts} that have failed for another reason than a taken lock. */
    List<RecordedFileCall> failedAttempts() {
        return attempts.stream()
                .filter(call -> !call.isAcknowledged() && call.outcome() != Outcome.TAKEN)
                .toList();
    }

    /** Returns the calls since the last time, and forgets them. No call may be in progress. */
    List<RecordedFileCall> takeAttempts() {
        List<RecordedFileCall> taken = new ArrayList<>(attempts);
        attempts.clear();
        return taken;
    }
}
