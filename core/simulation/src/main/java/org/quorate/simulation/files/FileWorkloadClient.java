package org.quorate.simulation.files;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/**
 * A simulated client of one machine's file system. It creates, writes, renames and deletes its own files, replaces
 * shared registers, and competes for locks. Occasionally it tries operations that have damaged file systems of this
 * kind. It runs one operation at a time, and remembers what was acknowledged.
 */
final class FileWorkloadClient {
    private static final long MILLI = 1_000_000L;
    private static final int REGISTERS = 3;
    private static final int LOCKS = 2;
    /**
     * How long the names of the locks stay in use. They change periodically, so that a lock whose state is uncertain is
     * not requested forever.
     */
    private static final long LOCK_GENERATION_NANOS = 5_000 * MILLI;

    private static final int SMALL = 200;
    private static final int LARGE = 20_000;
    private static final int MOST_APPENDS = 4;
    private static final int MOST_FILES = 12;
    private static final int SYNC_EVERY = 20;
    private static final List<String> DIRECTORIES = List.of("files", "registers", "priv", "priv/lock");

    private final FileSystemSimulation all;
    private final SimulatedFileSystem machine;
    private final String name;
    private final RandomSource random;
    private final List<ExpectedFileState> files = new ArrayList<>();
    private final List<ExpectedFileState> everyFile = new ArrayList<>();
    private int sequence;

    FileWorkloadClient(FileSystemSimulation all, SimulatedFileSystem machine, String name, RandomSource random) {
        this.all = all;
        this.machine = machine;
        this.name = name;
        this.random = random;
    }

    /** Returns all files that this worker has ever created. */
    List<ExpectedFileState> files() {
        return Collections.unmodifiableList(everyFile);
    }

    /** Schedules the next operation after a random delay. */
    void next(boolean wentWell) {
        int most = wentWell ? 300 : 600;
        all.schedule((1 + random.nextInt(most)) * MILLI, () -> {
            if (all.isWorking()) {
                work();
            }
        });
    }

    private void work() {
        SimulatedPmxcfsProcess process = machine.process();
        if (process == null || process.isPaused()) {
            next(false);
            return;
        }
        for (String directory : DIRECTORIES) {
            if (process.tree().find(TreePath.of(directory)) == null) {
                perform(
                        new Operation.MakeDirectory(TreePath.of(directory)),
                        "mkdir " + directory,
                        outcome -> next(outcome.isDone()));
                return;
            }
        }
        int choice = random.nextInt(24);
        if (choice < 5 || files.isEmpty()) {
            create();
        } else if (choice < 8) {
            write(anyFile());
        } else if (choice < 10 || files.size() > MOST_FILES) {
            delete(anyFile());
        } else if (choice < 12) {
            rename(anyFile());
        } else if (choice < 14) {
            replaceRegister();
        } else if (choice < 17) {
            lock();
        } else if (choice < 20) {
            tryHazardousOperation(choice - 17);
        } else {
            append(process, 1 + random.nextInt(MOST_APPENDS));
        }
    }

    /** Appends lines without a pause, as a busy writer does. */
    private void append(SimulatedPmxcfsProcess process, int lines) {
        if (process.tree().find(WholeAppends.FILE) == null) {
            perform(
                    new Operation.Create(WholeAppends.FILE),
                    "create " + WholeAppends.FILE,
                    made -> next(made.isDone()));
            return;
        }
        String line = name + "/" + ++sequence + "-".repeat(random.nextInt(9)) + "end";
        byte[] data = all.appends().send(line);
        call((present, caller) -> present.append(WholeAppends.FILE, data, caller), "append " + line, outcome -> {
            WriteAcknowledgement acknowledgement = outcome.acknowledgement();
            if (acknowledgement != null) {
                all.appended(line, acknowledgement, process);
            } else if (!outcome.isUncertain()) {
                all.appends().refused(line);
            }
            if (acknowledgement != null && lines > 1) {
                append(process, lines - 1);
            } else {
                next(outcome.isDone());
            }
        });
    }

    private ExpectedFileState anyFile() {
        return files.get(random.nextInt(files.size()));
    }

    // ---- one change

    /** The outcome of a change: acknowledged, refused, or uncertain. */
    private record Outcome(
            @Nullable WriteAcknowledgement acknowledgement,
            @Nullable Errno refused) {
        boolean isDone() {
            return acknowledgement != null;
        }

        /**
         * Returns whether the change may have been applied despite the error. EACCES and EBUSY promise that it never is.
         */
        boolean isUncertain() {
            return acknowledgement == null && refused != Errno.EACCES && refused != Errno.EBUSY;
        }
    }

    private void perform(Operation operation, String what, Consumer<Outcome> then) {
        call((process, caller) -> process.change(operation, caller), what, then);
    }

    private void call(
            BiConsumer<SimulatedPmxcfsProcess, SimulatedPmxcfsProcess.Caller> request,
            String what,
            Consumer<Outcome> then) {
        SimulatedPmxcfsProcess process = machine.process();
        if (process == null) {
            then.accept(new Outcome(null, Errno.EACCES));
            return;
        }
        PendingChange pendingChange = new PendingChange(process, what, then);
        all.begins(pendingChange);
        all.progress().asked(process.nodeId());
        request.accept(process, pendingChange::answer);
    }

    /** Calls fsync as if on a second thread, because plain writes must go on while it waits for a disk. */
    private void syncNowAndThen(SimulatedPmxcfsProcess process, WriteAcknowledgement write) {
        if (random.nextInt(SYNC_EVERY) > 0) {
            return;
        }
        PendingChange call = new PendingChange(process, "fsync", _ -> {});
        all.begins(call);
        process.sync(result -> {
            all.isAnswered(call);
            if (result.isOk()) {
                all.synced(new WriteAcknowledgement(
                        write.point(), write.nodeId(), write.what(), call.askedNanos, all.nowNanos()));
            }
        });
    }

    /** A change that has not been answered yet. */
    final class PendingChange {
        private final SimulatedPmxcfsProcess process;
        private final String what;
        private final Consumer<Outcome> then;
        private final long askedNanos = all.nowNanos();
        private long sinceNanos = askedNanos;
        private boolean isAnswered;

        private PendingChange(SimulatedPmxcfsProcess process, String what, Consumer<Outcome> then) {
            this.process = process;
            this.what = what;
            this.then = then;
        }

        private void answer(Result result, boolean isApplied) {
            if (isAnswered) {
                return;
            }
            isAnswered = true;
            all.isAnswered(this);
            all.progress().answered(process.nodeId(), result);
            WriteAcknowledgement acknowledgement = null;
            if (result.isOk()) {
                acknowledgement = new WriteAcknowledgement(
                        machine.store().state(), machine.node().nodeId(), what, askedNanos, all.nowNanos());
                if (isApplied) {
                    all.acknowledged(acknowledgement, process);
                    syncNowAndThen(process, acknowledgement);
                }
            }
            then.accept(new Outcome(acknowledgement, result.errno()));
        }

        /** Gives up on the change because the process has exited. Its outcome is unknown. */
        void abandon() {
            isAnswered = true;
            then.accept(new Outcome(null, Errno.EIO));
        }

        void restartTimer() {
            sinceNanos = all.nowNanos();
        }

        SimulatedPmxcfsProcess process() {
            return process;
        }

        long sinceNanos() {
            return sinceNanos;
        }

        @Override
        public String toString() {
            return what + " through node " + machine.node().nodeId();
        }
    }

    // ---- operations

    private byte[] content() {
        byte[] text = (name + "/" + ++sequence + " ").getBytes(US_ASCII);
        return Arrays.copyOf(text, text.length + random.nextInt(random.nextInt(10) == 0 ? LARGE : SMALL));
    }

    private String newPath() {
        return "files/" + name + "-" + ++sequence;
    }

    private void create() {
        ExpectedFileState file = new ExpectedFileState(newPath());
        everyFile.add(file);
        boolean staysEmpty = random.nextInt(6) == 0;
        TreePath path = TreePath.of(file.path());
        changeOwn(file, new Operation.Create(path), "create " + file.path(), new byte[0], done -> {
            if (!done) {
                next(false);
                return;
            }
            files.add(file);
            if (staysEmpty) {
                next(true);
            } else {
                write(file);
            }
        });
    }

    private void write(ExpectedFileState file) {
        byte[] before = file.content();
        byte[] added = content();
        byte[] old = before == null ? new byte[0] : before;
        int offset = random.nextInt(old.length + 1);
        boolean truncates = random.nextInt(2) == 0;
        int end = offset + added.length;
        byte[] after = Arrays.copyOf(old, truncates ? end : Math.max(end, old.length));
        System.arraycopy(added, 0, after, offset, added.length);
        Operation.Write write = new Operation.Write(TreePath.of(file.path()), offset, added, truncates);
        changeOwn(file, write, "write " + file.path(), after, this::next);
    }

    private void delete(ExpectedFileState file) {
        files.remove(file);
        changeOwn(file, new Operation.Delete(TreePath.of(file.path())), "delete " + file.path(), null, this::next);
    }

    private void rename(ExpectedFileState file) {
        files.remove(file);
        byte[] content = file.content();
        ExpectedFileState target = new ExpectedFileState(newPath());
        everyFile.add(target);
        Operation.Rename rename = new Operation.Rename(TreePath.of(file.path()), TreePath.of(target.path()));
        perform(rename, "rename " + file.path() + " to " + target.path(), outcome -> {
            WriteAcknowledgement acknowledgement = outcome.acknowledgement();
            if (acknowledgement != null) {
                file.becomes(null, acknowledgement);
                target.becomes(content, acknowledgement);
                file.acknowledgements().forEach(earlier -> target.becomes(content, earlier));
                files.add(target);
            } else if (outcome.isUncertain()) {
                file.mayHaveChanged();
                target.mayHaveChanged();
            } else {
                files.add(file);
            }
            next(outcome.isDone());
        });
    }

    private void changeOwn(
            ExpectedFileState file, Operation operation, String what, byte @Nullable [] after, Consumer<Boolean> then) {
        perform(operation, what, outcome -> {
            WriteAcknowledgement acknowledgement = outcome.acknowledgement();
            if (acknowledgement != null) {
                file.becomes(after, acknowledgement);
            } else if (outcome.isUncertain()) {
                file.mayHaveChanged();
                files.remove(file);
            } else if (after == null) {
                files.add(file);
            }
            then.accept(outcome.isDone());
        });
    }

    /** Replaces a register by a rename, so that its whole content changes atomically. */
    private void replaceRegister() {
        TreePath register = TreePath.of("registers/" + random.nextInt(REGISTERS));
        TreePath temporary = TreePath.of("registers/new-" + name + "-" + ++sequence);
        byte[] content = content();
        perform(new Operation.Create(temporary), "create " + temporary, made -> {
            if (!made.isDone()) {
                next(false);
                return;
            }
            perform(new Operation.Write(temporary, 0, content, false), "write " + temporary, written -> {
                if (!written.isDone()) {
                    next(false);
                    return;
                }
                perform(
                        new Operation.Rename(temporary, register),
                        "rename " + temporary + " to " + register,
                        moved -> next(moved.isDone()));
            });
        });
    }

    private void lock() {
        String lock = "priv/lock/" + all.nowNanos() / LOCK_GENERATION_NANOS + "-" + random.nextInt(LOCKS);
        TreePath path = TreePath.of(lock);
        perform(new Operation.MakeDirectory(path), "mkdir " + lock, taken -> {
            WriteAcknowledgement acknowledgement = taken.acknowledgement();
            if (taken.refused() == Errno.EEXIST) {
                // A client does this when it believes that the holder is dead. The lock may be taken away only after
                // 120 s.
                perform(new Operation.SetMtime(path, 0), "unlock " + lock, refused -> next(true));
                return;
            }
            if (acknowledgement == null) {
                next(false);
                return;
            }
            int handle = all.lockTaken(lock, machine.node().nodeId(), acknowledgement);
            all.schedule((1 + random.nextInt(300)) * MILLI, () -> {
                all.lockReleased(handle);
                perform(new Operation.Delete(path), "rmdir " + lock, given -> next(given.isDone()));
            });
        });
    }

    /**
     * Tries an operation that breaks pmxcfs, or that must be refused (docs/reference/differences.md 15; spec 60 §2.4,
     * §2.6).
     */
    private void tryHazardousOperation(int how) {
        ExpectedFileState file = anyFile();
        TreePath path = TreePath.of(file.path());
        switch (how) {
            case 0 ->
                perform(new Operation.Rename(path, path), "rename " + path + " onto itself", outcome -> next(true));
            case 1 -> {
                if (Objects.requireNonNull(machine.process()).tree().find(path) == null) {
                    // The file was lost. The kernel looks the name up first, and sends no request.
                    next(true);
                    return;
                }
                byte[] before = file.content();
                int size = 1 + random.nextInt(SMALL);
                changeOwn(
                        file,
                        Operation.Write.truncateTo(path, size),
                        "truncate " + path,
                        Arrays.copyOf(before == null ? new byte[0] : before, size),
                        this::next);
            }
            default -> renameOverEmptyDirectory();
        }
    }

    /** Renames a non-empty directory over an empty one. This must be refused, and both must remain. */
    private void renameOverEmptyDirectory() {
        String empty = "files/" + name + "-d" + ++sequence;
        perform(new Operation.MakeDirectory(TreePath.of(empty)), "mkdir " + empty, made -> {
            if (!made.isDone()) {
                next(false);
                return;
            }
            perform(
                    new Operation.Rename(TreePath.of("registers"), TreePath.of(empty)),
                    "rename registers over " + empty,
                    refused -> perform(
                            new Operation.Delete(TreePath.of(empty)),
                            "rmdir " + empty,
                            removed -> next(removed.isDone())));
        });
    }
}
