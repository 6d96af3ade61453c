package org.quorate.clusterfs.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.tree.AppendCorrector;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Serializes appends in a group that includes pmxcfs nodes (a mixed group). Its messages can only write at an offset,
 * and a sender cannot know where the file will end when its message is delivered. Appenders therefore take turns: each
 * announces its append, and writes once all appends announced earlier are done.
 *
 * <p>The announcement and the "done" message are empty writes far beyond the file size limit, which every node,
 * including pmxcfs, rejects without side effects. pmxcfs nodes do not take turns. If one of them writes during an
 * append, its write is moved before or after the appended data ({@link AppendCorrector}).
 *
 * <p>A turn is never taken away from a process that is still a member. The process would write at its old offset when
 * it continues, and nothing can make pmxcfs reject that write.
 */
final class AppendCoordinator {
    /** The offset bit that announces an append. The low bits hold a number chosen by the sender. */
    private static final int ANNOUNCED = 1 << 30;
    /** The offset bits which report that the sender's append with this number is done. */
    private static final int DONE = ANNOUNCED | 1 << 28;

    private static final int NUMBERS = (1 << 28) - 1;

    /** Sends an append without a turn, if the group is no longer known to be mixed. */
    @FunctionalInterface
    interface AtomicAppend {
        /** Returns whether the append was accepted, in which case the caller will be answered. */
        boolean offer(TreePath path, byte[] data, Consumer<Result> caller);
    }

    private record Turn(CpgProcessId holder, int number) {}

    /** An append requested by a caller on this node. */
    private static final class Append {
        final TreePath path;
        final byte[] data;
        final Consumer<Result> caller;
        final long since;
        boolean isAnnounced;
        /** The write that was sent last and has yet to be delivered. */
        Operation.@Nullable Write written;
        /**
         * The content that the file should have. It is tracked once the write has been delivered at the wrong offset.
         */
        @Nullable
        AppendCorrector intended;

        Append(TreePath path, byte[] data, long since, Consumer<Result> caller) {
            this.path = path;
            this.data = data;
            this.since = since;
            this.caller = caller;
        }

        boolean isWaiting() {
            return isAnnounced && written == null;
        }
    }

    private final Tree tree;
    private final BiConsumer<Operation, Consumer<Result>> group;

    private final AtomicAppend atomic;

    /** The turns of each file, in the group's order. */
    private final Map<TreePath, Deque<Turn>> files = new HashMap<>();
    /** This node's appends, by number. */
    private final Map<Integer, Append> own = new LinkedHashMap<>();
    /** The turns that this node has released, until the release is delivered. */
    private final Set<Integer> givenBack = new HashSet<>();

    /** Whether this process knows the other members' turns, which it does not right after joining. */
    private boolean knowsTurns;

    private int lastNumber;
    private long now;
    private @Nullable CpgProcessId self;
    private @Nullable Entry before;

    /**
     * Creates the coordinator for a tree.
     *
     * @param group replicates a change to all members and reports its result
     */
    AppendCoordinator(Tree tree, BiConsumer<Operation, Consumer<Result>> group, AtomicAppend atomic) {
        this.tree = tree;
        this.group = group;
        this.atomic = atomic;
    }

    /** Returns whether a member holds or waits for a turn to append to the file. */
    boolean hasTurns(TreePath path) {
        return files.containsKey(path);
    }

    void setTime(long seconds) {
        now = seconds;
    }

    void append(TreePath path, byte[] data, Consumer<Result> caller) {
        announce(new Append(path, data, now, caller));
    }

    private void announce(Append append) {
        // The number 0 is never used.
        lastNumber = Math.max(1, lastNumber + 1 & NUMBERS);
        int number = lastNumber;
        own.put(number, append);
        if (knowsTurns) {
            announce(number, append);
        } else {
            // Members repeat their turns for a new member, and those messages are delivered before the answer to this
            // one.
            sendMarker(append.path, DONE | number, result -> {
                if (result.errno() == Errno.EFBIG) {
                    knowsTurns = true;
                    announce(number, append);
                } else {
                    giveUp(number, append, result);
                }
            });
        }
    }

    private void announce(int number, Append append) {
        sendMarker(append.path, ANNOUNCED | number, result -> {
            if (result.errno() == Errno.EFBIG) {
                append.isAnnounced = true;
                advance(append.path);
            } else {
                giveUp(number, append, result);
            }
        });
    }

    private void giveUp(int number, Append append, Result result) {
        if (own.remove(number, append)) {
            // Only the announcement is in doubt after EIO. The data has not been sent, and never will be.
            boolean isUnsent = result.errno() == Errno.EIO && !tree.hasFailed();
            append.caller.accept(isUnsent ? Result.refused(Errno.EBUSY) : result);
        }
    }

    private void sendMarker(TreePath path, int offset, Consumer<Result> caller) {
        group.accept(new Operation.Write(path, offset, new byte[0], false), caller);
    }

    private static boolean isOfTurns(Operation.Write write) {
        return write.data().length == 0 && !write.truncate() && write.offset() >= ANNOUNCED;
    }

    /** Observes each change in the group's order, before it is applied to the tree. */
    void delivering(CpgProcessId sender, Operation operation) {
        if (operation instanceof Operation.Write write && isOfTurns(write)) {
            turnDelivered(write.path(), write.offset() & ~NUMBERS, new Turn(sender, write.offset() & NUMBERS));
            return;
        }
        before = own.isEmpty() ? null : tree.find(operation.path());
        for (Append append : own.values()) {
            if (append.intended != null) {
                append.intended.delivering(operation, isOwn(append, sender, operation), tree);
            }
        }
    }

    private void turnDelivered(TreePath path, int kind, Turn turn) {
        if (kind == ANNOUNCED) {
            announced(path, turn);
        } else {
            releaseTurn(path, turn);
        }
    }

    private void announced(TreePath path, Turn turn) {
        Deque<Turn> turns = files.computeIfAbsent(path, each -> new ArrayDeque<>());
        if (!turns.contains(turn)) {
            turns.add(turn);
        }
    }

    private boolean isOwn(Append append, CpgProcessId sender, Operation operation) {
        return sender.equals(self)
                && append.written != null
                && operation instanceof Operation.Write write
                && append.written.isSameAs(write);
    }

    private void releaseTurn(TreePath path, Turn turn) {
        if (turn.holder().equals(self)) {
            givenBack.remove(turn.number());
        }
        Deque<Turn> turns = files.get(path);
        if (turns != null && turns.remove(turn)) {
            advance(path);
        }
    }

    /** Writes if it is this node's turn. */
    private void advance(TreePath path) {
        Deque<Turn> turns = files.get(path);
        Turn first = turns == null ? null : turns.peek();
        if (first == null) {
            files.remove(path);
        } else if (first.holder().equals(self)) {
            Append append = own.get(first.number());
            if (append == null) {
                if (givenBack.add(first.number())) {
                    sendMarker(path, DONE | first.number(), result -> {
                        if (result.errno() != Errno.EFBIG) {
                            givenBack.remove(first.number());
                        }
                    });
                }
            } else if (append.isWaiting()) {
                begin(first.number(), append);
            }
        }
    }

    private void begin(int number, Append append) {
        // The others take no turns once the last member that needs them has left.
        if (atomic.offer(append.path, append.data, append.caller)) {
            own.remove(number);
            advance(append.path);
        } else {
            write(number, append, Operation.Write.atEnd(append.path, tree.find(append.path), append.data));
        }
    }

    private void write(int number, Append append, Operation.Write write) {
        append.written = write;
        group.accept(write, result -> {
            if (own.get(number) != append) {
                return;
            }
            Entry file = tree.find(append.path);
            if (result.isOk() && file != null && before != null) {
                written(number, append, write, before, file);
            } else if (result.errno() == Errno.ENOENT && append.intended != null) {
                // The data was written, and the file has been removed since.
                end(number, append, Result.written(append.data.length));
            } else {
                end(number, append, append.intended == null ? result : result.afterEarlierChange());
            }
        });
    }

    private void written(int number, Append append, Operation.Write write, Entry was, Entry is) {
        AppendCorrector intended = append.intended;
        if (intended == null) {
            if (was.size() == write.offset()) {
                end(number, append, Result.written(append.data.length));
                return;
            }
            intended = new AppendCorrector(append.path, was, append.data);
            append.intended = intended;
        }
        Optional<Operation.Write> correction = intended.correction(is);
        if (correction.isPresent()) {
            write(number, append, correction.get());
        } else {
            end(number, append, intended.fits() ? Result.written(append.data.length) : Result.refused(Errno.EFBIG));
        }
    }

    private void end(int number, Append append, Result result) {
        own.remove(number);
        advance(append.path);
        append.caller.accept(result);
    }

    /** Forgets all turns, because this process has left the group. */
    void left() {
        knowsTurns = false;
        files.clear();
        givenBack.clear();
    }

    /**
     * Handles a membership change in which this process is a member.
     *
     * @param somebodyJoined whether there is a new member, which must be informed of the existing turns
     */
    void membersChanged(CpgProcessId process, List<CpgProcessId> present, boolean somebodyJoined) {
        if (!process.equals(self)) {
            self = process;
            // Each process starts at a different number, so that a number alone nearly always identifies its owner.
            lastNumber = ((process.nodeId() * 31 + process.pid()) * 0x9E3779B1) >>> 4;
        }
        files.values().forEach(turns -> turns.removeIf(turn -> !present.contains(turn.holder())));
        if (somebodyJoined) {
            Map<Integer, Append> announced = new LinkedHashMap<>(own);
            announced.values().removeIf(append -> !append.isAnnounced);
            announced.forEach((number, append) -> {
                if (knowsTurns) {
                    sendMarker(append.path, ANNOUNCED | number, result -> {});
                } else if (append.isWaiting()) {
                    own.remove(number);
                    append.isAnnounced = false;
                    announce(append);
                }
            });
        }
        List.copyOf(files.keySet()).forEach(this::advance);
    }

    /** Fails all appends that are waiting for a turn. */
    void quorumLost() {
        List<Append> waiting = new ArrayList<>();
        own.values().removeIf(append -> append.isWaiting() && waiting.add(append));
        waiting.forEach(append -> append.caller.accept(Result.refused(Errno.EACCES)));
    }

    /** Fails the appends that have waited for this many seconds. The caller runs this about once a second. */
    void tick(long answerWithin) {
        List<Append> expired = new ArrayList<>();
        Iterator<Append> each = own.values().iterator();
        while (each.hasNext()) {
            Append append = each.next();
            if (append.since <= now - answerWithin) {
                expired.add(append);
                each.remove();
            }
        }
        List.copyOf(files.keySet()).forEach(this::advance);
        expired.forEach(
                append -> append.caller.accept(Result.refused(append.written == null ? Errno.EBUSY : Errno.EIO)));
    }
}
