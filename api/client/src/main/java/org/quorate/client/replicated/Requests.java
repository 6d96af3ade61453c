package org.quorate.client.replicated;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.client.FencingToken;

/** The operations of this process that may not have been done yet, in order. Used under the {@link Replica}'s lock. */
final class Requests {
    /** What {@link Replica#ask} has on its way at most; the rest of what {@link Sessions} remembers is for operations that nobody waits for. */
    static final int MAX_ASKED = 64;

    private static final byte[] NOTHING = {};

    /** One operation. */
    static final class Request {
        /** Final once it is sent. */
        long number;

        final boolean isAsked;
        boolean isSent;
        /** No longer what it was, if nobody waits for it any more. */
        byte[] operation;

        byte answer;
        /** The state that has it. */
        @Nullable
        FencingToken version;

        /** Read by the one who waits. */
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

    /** Number of the first operation that this process does not know to be applied. */
    long next() {
        for (Request request : all) {
            if (!request.isApplied()) {
                return request.number;
            }
        }
        return last + 1;
    }

    /** Nobody waits for it any more: it is not sent again, but its number is needed. */
    void withdraw(Request request) {
        request.operation = NOTHING;
    }

    /** Forgets one that was never sent, as if it had not been made; {@code false} if it was sent. */
    boolean takeBack(Request request) {
        if (request.isSent) {
            return false;
        }
        // they are sent in order, so that those behind it have not been sent either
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
     * The members go on from this state: what it has is done, everything else is to be sent again.
     *
     * @param done number of the last operation of this process in it
     */
    void resume(Sessions state, Session self, long done, FencingToken version, Consumer<Request> again) {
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

    /** All members have everything up to this version. */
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
