package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.host.PeerClient;

/**
 * The deadline by which a probe or a query must finish. Its budget runs on the {@link ProbeClock}, so it is stretched
 * on an overloaded machine. Its limit runs in real time, and ends every wait. It is thread-safe.
 */
public final class ProbeDeadline implements PeerClient.Deadline {
    private static final long MS = 1_000_000;

    /** A waiting thread looks at the clock this often, because the load changes. */
    private static final long POLL_NANOS = 250 * MS;

    /** Only a slow machine reaches the limit, so margins before the limit are up to this many times as wide. */
    private static final int MAX_MARGIN_FACTOR = 4;

    private static final int CONCLUSIVE_MS = 300;

    private final ProbeClock clock;
    private final AtomicLong endNanos;
    private final long limitNanos;
    private final long marginFactor;
    private final long marginNanos;

    private ProbeDeadline(ProbeClock clock, AtomicLong endNanos, long limitNanos, long marginFactor, long marginNanos) {
        this.clock = clock;
        this.endNanos = endNanos;
        this.limitNanos = limitNanos;
        this.marginFactor = marginFactor;
        this.marginNanos = marginNanos;
    }

    /** Returns a deadline that is stretched as far as the load requires. */
    public static ProbeDeadline of(Duration budget) {
        return of(budget, budget.multipliedBy(ProbeClock.MAX_SLOWDOWN + 1));
    }

    /** Returns a deadline that is stretched at most to a limit in real time. */
    public static ProbeDeadline of(Duration budget, Duration limit) {
        return of(ProbeClock.SYSTEM, budget, limit);
    }

    static ProbeDeadline of(ProbeClock clock, Duration budget, Duration limit) {
        return new ProbeDeadline(
                clock,
                new AtomicLong(clock.nanos() + budget.toNanos()),
                clock.realNanos() + limit.toNanos(),
                Math.clamp(limit.toMillis() / Math.max(1, budget.toMillis()), 1, MAX_MARGIN_FACTOR),
                0);
    }

    /** Returns a deadline in real time, such as the end of the time for which a result is reused. */
    public static ProbeDeadline fixed(Duration length) {
        return of(length, length);
    }

    /** Returns the time that remains at least. It is at least 1, because some calls take 0 to mean no timeout. */
    public int leftMs() {
        return Math.clamp(Math.min(budgetLeftNanos(), limitLeftNanos()) / MS, 1, Integer.MAX_VALUE);
    }

    public Duration left() {
        return Duration.ofMillis(leftMs());
    }

    /** Returns the real time that remains at most, and at least 1 ms. It suits a call whose timeout cannot be moved. */
    public Duration limit() {
        return Duration.ofNanos(Math.max(MS, limitLeftNanos()));
    }

    /** Returns the real time that remains if the load stays as it is, and at least 1 ms. */
    Duration expected() {
        return Duration.ofNanos(Math.max(MS, expectedNanos()));
    }

    @Override
    public boolean isOver() {
        return expectedNanos() <= 0;
    }

    /** Returns a deadline that stays this many ms ahead of this one, also if either is extended. */
    public ProbeDeadline less(long millis) {
        return new ProbeDeadline(clock, endNanos, limitNanos, marginFactor, marginNanos + millis * MS);
    }

    /** Returns a deadline that follows this one by this many ms. The present load stretches them, even at the limit. */
    public ProbeDeadline withGrace(long millis) {
        long stretch = (long) (millis * MS * (clock.slowdown() - 1));
        return new ProbeDeadline(clock, endNanos, limitNanos + stretch, marginFactor, marginNanos - millis * MS);
    }

    /** Returns an independent deadline on the same clock, whose budget begins now. */
    ProbeDeadline after(Duration budget) {
        return of(clock, budget, budget.multipliedBy(ProbeClock.MAX_SLOWDOWN + 1));
    }

    /** Returns a deadline that shares the budget of this one and its extensions, but has another limit from now on. */
    ProbeDeadline limitedTo(Duration limit) {
        return new ProbeDeadline(clock, endNanos, clock.realNanos() + limit.toNanos() + marginNanos, 1, marginNanos);
    }

    /** Works like {@link #extend}, but only while the machine is short of CPU time. */
    public void extendIfSlowed(Duration budget) {
        if (clock.isSlowed()) {
            extend(budget);
        }
    }

    /** Returns an equal deadline that is extended independently of this one. */
    public ProbeDeadline copy() {
        return new ProbeDeadline(clock, new AtomicLong(endNanos.get()), limitNanos, marginFactor, marginNanos);
    }

    /** Grants at least this budget from now on, after a sign of progress. The limit does not move. */
    public void extend(Duration budget) {
        endNanos.accumulateAndGet(clock.nanos() + marginNanos + budget.toNanos(), Math::max);
    }

    /** Returns for how many real ns to wait before asking again; 0 or less if the deadline is over. */
    public long nextWaitNanos() {
        return Math.min(POLL_NANOS, expectedNanos());
    }

    /** Returns the failure of a wait that this deadline has ended. Its message says whether the budget was used up. */
    @Override
    public DeadlineExceededException exceeded() {
        return new DeadlineExceededException(budgetLeftNanos() < MS ? UnknownReason.TIMED_OUT : UnknownReason.STARVED);
    }

    private long expectedNanos() {
        return Math.min((long) (budgetLeftNanos() * clock.slowdown()), limitLeftNanos());
    }

    private long budgetLeftNanos() {
        return endNanos.get() - marginNanos - clock.nanos();
    }

    private long limitLeftNanos() {
        return limitNanos - Math.max(marginNanos, marginFactor * marginNanos) - clock.realNanos();
    }

    /** Returns whether enough time is left for a timeout to say something about a daemon or a name service. */
    boolean isConclusive() {
        return leftMs() >= CONCLUSIVE_MS;
    }

    /** Sleeps until the deadline. */
    void elapse() throws InterruptedException {
        while (!isOver()) {
            TimeUnit.NANOSECONDS.sleep(nextWaitNanos());
        }
    }

    /**
     * Runs the work in a daemon thread. It is not a virtual thread, because a call that hangs in the kernel would block
     * the carrier thread.
     */
    public static <T> Future<T> begin(String what, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(what).start(task);
        return task;
    }

    /**
     * Waits for the result until the deadline.
     *
     * @throws IOException with a readable reason if the work fails or the deadline passes
     */
    public <T> T await(Future<T> work) throws IOException {
        return await(work, () -> {});
    }

    /** Does the same, and calls {@code meanwhile} about four times a second while it waits. */
    public <T> T await(Future<T> work, Runnable meanwhile) throws IOException {
        try {
            while (true) {
                try {
                    return work.get(Math.max(MS, nextWaitNanos()), TimeUnit.NANOSECONDS);
                } catch (TimeoutException notYet) {
                    if (isOver() && !work.isDone()) {
                        throw exceeded();
                    }
                    meanwhile.run();
                }
            }
        } catch (ExecutionException failed) {
            throw new IOException(reason(Objects.requireNonNullElse(failed.getCause(), failed)), failed);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case AccessDeniedException denied -> denied.getFile() + " is readable only by root";
            case NoSuchFileException missing -> missing.getFile() + " is missing";
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /** Signals that the deadline passed before the work finished. */
    public static final class DeadlineExceededException extends IOException {
        DeadlineExceededException() {
            this(UnknownReason.TIMED_OUT);
        }

        private DeadlineExceededException(UnknownReason reason) {
            super(reason.text());
        }
    }
}
