package org.quorate.clusterfs.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/**
 * The callers on this node that wait for the result of a message, whether it has been sent or not. A call that fails without a result
 * gets EBUSY only if it was never sent. Otherwise it gets EIO, because other members may apply its message (spec 60 §4.7).
 */
final class PendingWriteCallers {
    /** A message to send, and the caller that waits for its result. */
    record Call(int subtype, byte[] body, long since, Consumer<Result> caller) {}

    private final TreeMap<Long, Call> sent = new TreeMap<>();
    private final Queue<Call> unsent = new ArrayDeque<>();
    private long count;
    private long lastDelivered;

    /** Returns the sequence number of the next message. */
    long nextCount() {
        return ++count;
    }

    void sent(long number, Call call) {
        sent.put(number, call);
    }

    void delivered(long number) {
        lastDelivered = Math.max(lastDelivered, number);
    }

    /** Holds back the calls whose messages have not been delivered. The caller knows that they never will be. */
    void holdUndelivered() {
        List<Call> later = takeUnsent();
        Collection<Call> undelivered = sent.tailMap(lastDelivered, false).values();
        unsent.addAll(undelivered);
        undelivered.clear();
        unsent.addAll(later);
    }

    boolean isEmpty() {
        return sent.isEmpty() && unsent.isEmpty();
    }

    void hold(Call call) {
        unsent.add(call);
    }

    List<Call> takeUnsent() {
        List<Call> taken = new ArrayList<>(unsent);
        unsent.clear();
        return taken;
    }

    /** Returns when the caller began that has waited longest, or {@code now} if none waits. */
    long oldestSince(long now) {
        return Stream.concat(sent.values().stream(), unsent.stream())
                .mapToLong(Call::since)
                .min()
                .orElse(now);
    }

    void answer(long number, Result result) {
        Call call = sent.remove(number);
        if (call != null) {
            call.caller().accept(result);
        }
    }

    /** Fails all calls, sent or held back. */
    void abort() {
        int _ = refuseUnsent(Errno.EBUSY);
        abortSent();
    }

    /**
     * Fails the sent calls, because their messages will no longer be delivered here. Unsent calls can still
     * be sent later.
     */
    void abortSent() {
        List<Call> waiting = new ArrayList<>(sent.values());
        sent.clear();
        answerAll(waiting, Errno.EIO);
    }

    /** Fails the unsent calls, which will never be sent, and returns their number. */
    int refuseUnsent(Errno reason) {
        List<Call> waiting = takeUnsent();
        answerAll(waiting, reason);
        return waiting.size();
    }

    /** Fails the sent calls that have waited since {@code deadline} or earlier, and returns their number. */
    int expireSent(long deadline) {
        return expire(sent.values(), deadline, Errno.EIO);
    }

    /** Does the same for the unsent calls, which then will never be sent. */
    int expireUnsent(long deadline) {
        return expire(unsent, deadline, Errno.EBUSY);
    }

    private static int expire(Collection<Call> calls, long deadline, Errno reason) {
        List<Call> expired = new ArrayList<>();
        calls.removeIf(call -> call.since() <= deadline && expired.add(call));
        answerAll(expired, reason);
        return expired.size();
    }

    private static void answerAll(List<Call> calls, Errno reason) {
        calls.forEach(call -> call.caller().accept(Result.refused(reason)));
    }
}
