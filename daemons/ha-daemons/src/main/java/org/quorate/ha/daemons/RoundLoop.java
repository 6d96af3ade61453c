package org.quorate.ha.daemons;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaLog;

/** Runs the rounds of the CRM or of the LRM. Only the thread in {@link #run} touches that daemon, and with it its watchdog. */
final class RoundLoop {
    /** The clock's sleep cannot be interrupted, so a request to end is noticed after at most this long. */
    private static final long NAP_MILLIS = 250;

    /**
     * What the CRM and the LRM have in common.
     *
     * @param round runs a round, and returns the milliseconds to wait before the next
     * @param pollMillis how much of that wait may pass before {@code isRoundDue} is asked
     */
    record Daemon(
            LongSupplier round,
            BooleanSupplier hasEnded,
            BooleanSupplier isIdle,
            LongSupplier pollMillis,
            BooleanSupplier isRoundDue) {}

    private final Daemon daemon;
    private final HaClock clock;
    private final HaLog log;
    private final AtomicReference<@Nullable Runnable> exitRequest = new AtomicReference<>();
    private boolean isExiting;
    private volatile boolean isIdle;

    RoundLoop(Daemon daemon, HaClock clock, HaLog log) {
        this.daemon = daemon;
        this.clock = clock;
        this.log = log;
    }

    /** Has the loop's thread pass a request to end on to the daemon. Any thread may call this, and only the first call counts. */
    void requestExit(Runnable request) {
        exitRequest.compareAndSet(null, request);
    }

    /** Returns whether the daemon was idle after its last round. Any thread may call this. */
    boolean isIdle() {
        return isIdle;
    }

    /**
     * Runs rounds until the daemon ends or fails. After a failure nothing updates or closes its watchdog.
     *
     * @param mayRetire is asked after each round that leaves the daemon idle, and ends the loop if it agrees
     */
    HaDaemon.Outcome run(BooleanSupplier mayRetire) {
        try {
            log.info("starting server");
            HaDaemon.Outcome outcome = runRounds(mayRetire);
            log.info("server stopped");
            return outcome;
        } catch (HaException e) {
            log.error("ERROR: " + e.getMessage());
        } catch (RuntimeException bug) {
            StringWriter trace = new StringWriter();
            bug.printStackTrace(new PrintWriter(trace));
            log.error("ERROR: internal error, please report it: " + trace);
        }
        return HaDaemon.Outcome.FAILED;
    }

    private HaDaemon.Outcome runRounds(BooleanSupplier mayRetire) {
        while (true) {
            if (hasNewRequest()) {
                isExiting = true;
                Objects.requireNonNull(exitRequest.get()).run();
            }
            long pause = daemon.round.getAsLong();
            if (daemon.hasEnded.getAsBoolean()) {
                return HaDaemon.Outcome.STOPPED;
            }
            boolean idle = daemon.isIdle.getAsBoolean();
            isIdle = idle;
            if (idle && !isExiting && mayRetire.getAsBoolean()) {
                return HaDaemon.Outcome.IDLE;
            }
            await(clock.monotonicMillis() + pause);
        }
    }

    private void await(long end) {
        long polledAt = clock.monotonicMillis();
        for (long now = polledAt; now < end && !hasNewRequest(); now = clock.monotonicMillis()) {
            long untilPoll = daemon.pollMillis.getAsLong() - (now - polledAt);
            if (untilPoll > 0) {
                clock.sleep(Math.min(Math.min(end - now, untilPoll), NAP_MILLIS));
            } else if (daemon.isRoundDue.getAsBoolean()) {
                return;
            } else {
                polledAt = now;
            }
        }
    }

    private boolean hasNewRequest() {
        return !isExiting && exitRequest.get() != null;
    }
}
