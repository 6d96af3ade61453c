package org.quorate.simulation.ha;

import org.jspecify.annotations.Nullable;

/** Blocking code that runs only while the event loop of the simulation waits for it. */
final class Coroutine {
    private final CoroutineThreads threads;
    private final Runnable body;
    private final CoroutineThreads.Turn ofBody;
    private final CoroutineThreads.Turn ofCaller;
    private boolean isStarted;
    private boolean isKilled;
    private boolean isOver;
    private @Nullable Throwable failure;

    /** Unwinds the stack of a killed coroutine. It is an error, so that the daemons' own handlers let it pass. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super(null, null, false, false);
        }
    }

    Coroutine(CoroutineThreads threads, Runnable body) {
        this.threads = threads;
        this.body = body;
        ofBody = threads.newTurn();
        ofCaller = threads.newTurn();
    }

    /** Runs the body until it suspends itself or ends. What the body throws is thrown here. */
    void resume() {
        if (isOver) {
            return;
        }
        if (isStarted) {
            ofBody.give().run();
        } else {
            isStarted = true;
            threads.start(this::runBody);
        }
        ofCaller.take().run();
        Throwable thrown = failure;
        failure = null;
        if (thrown instanceof RuntimeException unexpected) {
            throw unexpected;
        }
        if (thrown instanceof Error error && !(thrown instanceof Killed)) {
            throw error;
        }
    }

    private void runBody() {
        try {
            body.run();
        } catch (RuntimeException | Error thrown) {
            failure = thrown;
        } finally {
            isOver = true;
            ofCaller.give().run();
        }
    }

    /** Hands control back to the caller of {@link #resume}. Only the body may call this. */
    void suspend() {
        throwIfKilled();
        ofCaller.give().run();
        ofBody.take().run();
        throwIfKilled();
    }

    /** Keeps the {@code finally} blocks of a killed body from having any effect, if each effect calls this first. */
    void throwIfKilled() {
        if (isKilled) {
            throw new Killed();
        }
    }

    /** Ends the body where it is suspended, and frees its thread. The body must not call this. */
    void kill() {
        isKilled = true;
        if (isStarted) {
            resume();
        }
        isOver = true;
    }

    boolean isOver() {
        return isOver;
    }
}
