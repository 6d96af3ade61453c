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
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.IntendedContent;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Appends in a mixed group, whose messages can only write at an offset, while nobody knows where a file will end when his message gets its
 * place. So those who append to a file take turns: each announces it, and writes when all that were announced before are done.
 *
 * <p>An announcement, and the word that one is done, is a write of nothing, far beyond the limit of files: every node refuses it
 * without a trace, those of the original too. They take no turns; what one of them writes while an append is under way is brought
 * behind it or before it ({@link IntendedContent}).
 *
 * <p>A turn is never taken from a process that is still a member. It would write at its old offset when it continues, and nothing can make
 * pmxcfs refuse that write.
 */
final class Appends {
    /** Offsets with which an append is announced, with a number that is the sender's own. */
    private static final int ANNOUNCED = 1 << 30;
    /** The sender's with this number is done. */
    private static final int DONE = ANNOUNCED | 1 << 28;
    /** Earlier releases send this to take the first turn, if it has this number, from a process that has stalled. */
    private static final int PASSED_OVER = ANNOUNCED | 2 << 28;

    private static final int NUMBERS = (1 << 28) - 1;

    /** Sends an append without a turn, if the group is no longer known to be mixed. */
    @FunctionalInterface
    interface AtomicAppend {
        /** Returns whether it has taken the append, and will answer the caller. */
        boolean offer(TreePath path, byte[] data, Consumer<Result> caller);
    }

    private record Turn(ProcessId holder, int number) {}

    /** Of a caller on this node. */
    private static final class Append {
        final TreePath path;
        final byte[] data;
        final Consumer<Result> caller;
        final long since;
        boolean isAnnounced;
        /** What was sent last and is to be delivered. */
        Operation.@Nullable Write written;
        /** Since it was delivered, if its place was wrong. */
        @Nullable
        IntendedContent intended;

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
    private final long answerWithin;

    private final AtomicAppend atomic;

    /** The turns of each file, in the group's order. */
    private final Map<TreePath, Deque<Turn>> files = new HashMap<>();
    /** By number. */
    private final Map<Integer, Append> own = new LinkedHashMap<>();
    /** Turns that nobody here needs any more, until everybody has heard it. */
    private final Set<Integer> givenBack = new HashSet<>();

    /** Not so when it has just joined. */
    private boolean knowsTurns;

    private int lastNumber;
    private long now;
    private @Nullable ProcessId self;
    private @Nullable Entry before;

    /**
     * Appends to files of a tree.
     *
     * @param group has a change applied by all, and tells its result
     * @param answerWithin seconds after which a caller hears EBUSY
     */
    Appends(Tree tree, BiConsumer<Operation, Consumer<Result>> group, AtomicAppend atomic, long answerWithin) {
        this.tree = tree;
        this.group = group;
        this.atomic = atomic;
        this.answerWithin = answerWithin;
    }

    /** Returns whether a member is appending to the file in its turn, or waits for one. */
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
        // 0 is nobody's
        lastNumber = Math.max(1, lastNumber + 1 & NUMBERS);
        int number = lastNumber;
        own.put(number, append);
        if (knowsTurns) {
            announce(number, append);
        } else {
            // what the others say about theirs to a new member is before the answer to this
            tell(append.path, DONE | number, result -> {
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
        tell(append.path, ANNOUNCED | number, result -> {
            if (result.errno() == Errno.EFBIG) {
                append.isAnnounced = true;
                goOn(append.path);
            } else {
                giveUp(number, append, result);
            }
        });
    }

    private void giveUp(int number, Append append, Result result) {
        if (own.remove(number, append)) {
            append.caller.accept(result);
        }
    }

    private void tell(TreePath path, int offset, Consumer<Result> caller) {
        group.accept(new Operation.Write(path, offset, new byte[0], false), caller);
    }

    private static boolean isOfTurns(Operation.Write write) {
        return write.data().length == 0 && !write.truncate() && write.offset() >= ANNOUNCED;
    }

    /** Hears of each change before the tree does, in the group's order. */
    void delivering(ProcessId sender, Operation operation) {
        if (operation instanceof Operation.Write write && isOfTurns(write)) {
            turnDelivered(write.path(), write.offset() & ~NUMBERS, new Turn(sender, write.offset() & NUMBERS));
            return;
        }
        before = tree.find(operation.path());
        for (Append append : own.values()) {
            if (append.intended != null) {
                append.intended.delivering(operation, isOwn(append, sender, operation), tree);
            }
        }
    }

    private void turnDelivered(TreePath path, int kind, Turn turn) {
        Deque<Turn> turns = files.get(path);
        switch (kind) {
            case ANNOUNCED -> announced(path, turn);
            case PASSED_OVER -> {
                Turn first = turns == null ? null : turns.peek();
                if (first != null && first.number() == turn.number()) {
                    giveBack(path, first);
                }
            }
            default -> giveBack(path, turn);
        }
    }

    private void announced(TreePath path, Turn turn) {
        Deque<Turn> turns = files.computeIfAbsent(path, each -> new ArrayDeque<>());
        if (!turns.contains(turn)) {
            turns.add(turn);
        }
    }

    private boolean isOwn(Append append, ProcessId sender, Operation operation) {
        return sender.equals(self)
                && append.written != null
                && operation instanceof Operation.Write write
                && append.written.isSameAs(write);
    }

    private void giveBack(TreePath path, Turn turn) {
        if (turn.holder().equals(self)) {
            givenBack.remove(turn.number());
        }
        Deque<Turn> turns = files.get(path);
        if (turns != null && turns.remove(turn)) {
            goOn(path);
        }
    }

    /** Writes if it is this node's turn. */
    private void goOn(TreePath path) {
        Deque<Turn> turns = files.get(path);
        Turn first = turns == null ? null : turns.peek();
        if (first == null) {
            files.remove(path);
        } else if (first.holder().equals(self)) {
            Append append = own.get(first.number());
            if (append == null) {
                if (givenBack.add(first.number())) {
                    tell(path, DONE | first.number(), result -> {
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
            goOn(append.path);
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
                // it was written, and somebody has removed the file since
                end(number, append, Result.written(append.data.length));
            } else {
                end(number, append, result);
            }
        });
    }

    private void written(int number, Append append, Operation.Write write, Entry was, Entry is) {
        IntendedContent intended = append.intended;
        if (intended == null) {
            if (was.size() == write.offset()) {
                end(number, append, Result.written(append.data.length));
                return;
            }
            intended = new IntendedContent(append.path, was, append.data);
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
        goOn(append.path);
        append.caller.accept(result);
    }

    /** This process is out of the group. */
    void left() {
        knowsTurns = false;
        files.clear();
        givenBack.clear();
    }

    /**
     * The members have changed, and this process is one of them.
     *
     * @param somebodyJoined whether anybody is new, who has to hear whose turns there are
     */
    void membersChanged(ProcessId process, List<ProcessId> present, boolean somebodyJoined) {
        if (!process.equals(self)) {
            self = process;
            // others begin elsewhere, so that a number alone nearly always tells whose it is
            lastNumber = ((process.nodeId() * 31 + process.pid()) * 0x9E3779B1) >>> 4;
        }
        files.values().forEach(turns -> turns.removeIf(turn -> !present.contains(turn.holder())));
        if (somebodyJoined) {
            Map<Integer, Append> announced = new LinkedHashMap<>(own);
            announced.values().removeIf(append -> !append.isAnnounced);
            announced.forEach((number, append) -> {
                if (knowsTurns) {
                    tell(append.path, ANNOUNCED | number, result -> {});
                } else if (append.isWaiting()) {
                    own.remove(number);
                    append.isAnnounced = false;
                    announce(append);
                }
            });
        }
        List.copyOf(files.keySet()).forEach(this::goOn);
    }

    /** Who waits for a turn need not wait any more. */
    void quorumLost() {
        List<Append> waiting = new ArrayList<>();
        own.values().removeIf(append -> append.isWaiting() && waiting.add(append));
        waiting.forEach(append -> append.caller.accept(Result.refused(Errno.EACCES)));
    }

    /** About once a second. */
    void tick() {
        List<Append> expired = new ArrayList<>();
        Iterator<Append> each = own.values().iterator();
        while (each.hasNext()) {
            Append append = each.next();
            if (append.since <= now - answerWithin) {
                expired.add(append);
                each.remove();
            }
        }
        List.copyOf(files.keySet()).forEach(this::goOn);
        expired.forEach(append -> append.caller.accept(Result.refused(Errno.EBUSY)));
    }
}
