package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.lease.ContainedServices;
import org.quorate.ha.lease.ContainedServices.Violation;

/** Checks a containment again and again for as long as it lasts. The guard's thread calls it, and is never blocked. */
public final class ContainmentWatch {
    /** This is a little less than a heartbeat, so that each heartbeat begins a check. */
    static final long INTERVAL_MILLIS = 400;

    /** Checks may fail or hang for this long, because systemd does not answer while it is reloaded or upgraded. */
    static final long MAX_UNKNOWN_MILLIS = 20_000;

    /** Looks at the machine, and may hang. It must not act on services, because they may have resumed meanwhile. */
    @FunctionalInterface
    public interface Check {
        Optional<Violation> run(ContainedServices contained) throws IOException;
    }

    private final Check check;
    private final Executor threads;
    private @Nullable ContainedServices watched;
    private @Nullable FutureTask<Optional<Violation>> pending;
    private String failure = "";
    private long verifiedAt;
    private long nextCheck;

    /**
     * Creates the watch.
     *
     * @param threads runs each check on a thread of its own, and then has {@link #poll} called
     */
    public ContainmentWatch(Check check, Executor threads) {
        this.check = check;
        this.threads = threads;
    }

    /** Forgets the present containment, and the result of a check that is under way. */
    public void reset() {
        watched = null;
        pending = null;
    }

    /** Begins a check if one is due, and returns what the last one has found. {@code now} is in milliseconds. */
    public Optional<Violation> poll(ContainedServices contained, long now) {
        if (!contained.equals(watched)) {
            watched = contained;
            pending = null;
            nextCheck = now;
            noteVerified(now);
        }
        Future<Optional<Violation>> last = pending;
        if (last != null && last.isDone()) {
            pending = null;
            if (last.state() == Future.State.FAILED) {
                failure = last.exceptionNow().toString();
            } else if (last.resultNow().isPresent()) {
                return last.resultNow();
            } else {
                noteVerified(now);
            }
        }
        // While systemd hangs, a service could be resumed unseen, and run beside its successor. The guard then has to
        // verify the containment again, or the node is reset.
        if (now - verifiedAt > MAX_UNKNOWN_MILLIS) {
            return Optional.of(new Violation(
                    Set.of(), "they could not be checked for " + MAX_UNKNOWN_MILLIS / 1000 + " s (" + failure + ")"));
        }
        if (pending == null && now >= nextCheck) {
            nextCheck = now + INTERVAL_MILLIS;
            pending = new FutureTask<>(() -> check.run(contained));
            threads.execute(pending);
        }
        return Optional.empty();
    }

    private void noteVerified(long now) {
        verifiedAt = now;
        failure = "the check hangs";
    }
}
