package org.quorate.client.replicated;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.client.FencingToken;

/**
 * Holds this process's operations that are not yet confirmed, in order. It is used under the {@link StateMachineReplica}'s lock.
 */
final class PendingOperations {
    /**
     * The maximum number of operations that {@link StateMachineReplica#ask} has in flight. The remaining results that
     * {@link OperationDeduplicator} keeps are for operations that no thread waits for.
     */
    static final int MAX_ASKED = 64;

    private static final byte[] NOTHING = {};

    /** A submitted operation. */
    static final class Request {
        /** The sequence number, which does not change once the operation is sent. */
        long number;

        final boolean isAsked;
        boolean isSent;
        /** The encoded operation. It is emptied when the caller stops waiting. */
        byte[] operation;

        byte answer;
        /** The version of the state that contains the operation, or {@code null} if it has not been applied. */
        @Nullable
        FencingToken version;

        /** Whether all members have applied the operation. The waiting thread reads this field. */
        volatile boolean isConfirmed;

        Request(long number, byte[] operation, boolean isAsked) {
            this.number = number;
            this.operation = operation;
            this.isAsked = isAsked;
        }

        boolean isApplied() {
            return version != null;
        }
    }

    private final Deque<Request> all = new ArrayDeque<>();
    private long last;
    private final AtomicInteger asked = new AtomicInteger();

    Request add(byte[] operation, boolean isAsked) {
        Request request = new Request(++last, operation, isAsked);
        all.add(request);
        if (isAsked) {
            asked.incrementAndGet();
        }
        return request;
    }

    boolean hasRoom() {
        return asked.get() < MAX_ASKED;
    }

    /** Returns the number of the first operation that this process does not know to be applied. */
    long next() {
        for (Request request : all) {
            if (!request.isApplied()) {
                return request.number;
            }
        }
        return last + 1;
    }

    /**
     * Empties an operation that no thread waits for any more. Its content is not sent again, but its number is still
     * needed.
     */
    void withdraw(Request request) {
        request.operation = NOTHING;
    }

    /**
     * Cancels an operation that was never sent, as if it had not been submitted. Returns {@code false} if it has been
     * sent.
     */
    boolean cancel(Request request) {
        if (request.isSent) {
            return false;
        }
        // Operations are sent in order, so the later ones have not been sent either.
        all.remove(request);
        for (Request later : all) {
            if (later.number > request.number) {
                later.number--;
            }
        }
        last--;
        return true;
    }

    void applied(long number, byte answer, FencingToken version) {
        for (Request request : all) {
            if (request.number == number) {
                request.answer = answer;
                request.version = version;
                return;
            }
        }
    }

    /**
     * Resumes from the state that the members have agreed on. Operations that it contains are marked as applied, and
     * all others are sent again.
     *
     * @param done the number of this process's last operation in that state
     */
    void resume(
            OperationDeduplicator state,
            MemberIncarnation self,
            long done,
            FencingToken version,
            Consumer<Request> again) {
        for (Request request : all) {
            if (request.number <= done) {
                if (request.isAsked) {
                    request.answer = state.answer(self, request.number);
                }
                request.version = version;
            } else {
                request.version = null;
                again.accept(request);
            }
        }
    }

    /** Completes the operations up to this version, which all members have applied. */
    void confirm(FencingToken version) {
        while (!all.isEmpty()) {
            Request first = all.getFirst();
            FencingToken of = first.version;
            if (of == null || of.compareTo(version) > 0) {
                return;
            }
            all.removeFirst();
            if (first.isAsked) {
                asked.decrementAndGet();
            }
            first.isConfirmed = true;
        }
    }
}
