package org.quorate.diagnosis.probe;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * The clock by which probes time out. It follows real time on a machine with CPU time to spare, and slows down in
 * proportion to the run queue on an overloaded one. A timeout therefore means that something had its share of a CPU and
 * still did not answer. It is thread-safe, and has no lock that a starved thread could hold.
 */
public final class ProbeClock {
    /** The limit of the slowdown, which bounds every probe in real time. */
    static final int MAX_SLOWDOWN = 50;

    public static final ProbeClock SYSTEM = new ProbeClock(System::nanoTime, ProbeClock::slowdownOfMachine);

    private static final long SAMPLE_NANOS = 100_000_000;

    private record Sample(long realNanos, long nanos, double slowdown) {
        long nanosAt(long laterRealNanos) {
            return nanos + (long) ((laterRealNanos - realNanos) / slowdown);
        }
    }

    private final LongSupplier realClock;
    private final DoubleSupplier currentSlowdown;
    private final AtomicReference<Sample> last;

    ProbeClock(LongSupplier realClock, DoubleSupplier currentSlowdown) {
        this.realClock = realClock;
        this.currentSlowdown = currentSlowdown;
        this.last = new AtomicReference<>(new Sample(realClock.getAsLong(), 0, currentSlowdown.getAsDouble()));
    }

    private static double slowdownOfMachine() {
        return slowdown(LoadAverage.read(), Runtime.getRuntime().availableProcessors());
    }

    /** The average must be high too, because the probes themselves briefly fill an idle machine's run queue. */
    static double slowdown(LoadAverage load, int cpus) {
        return load.lastMinute() <= cpus ? 1 : Math.clamp((double) load.runnable() / cpus, 1, MAX_SLOWDOWN);
    }

    /** Returns how many real seconds one second of this clock takes at present, from 1 to 50. */
    public double slowdown() {
        return sample().slowdown;
    }

    /** Returns whether the machine is so busy that timeouts are being stretched. */
    public boolean isSlowed() {
        return slowdown() > 1;
    }

    long nanos() {
        return sample().nanosAt(realNanos());
    }

    long realNanos() {
        return realClock.getAsLong();
    }

    /** Returns by how many ms this clock has fallen behind real time, from an arbitrary origin. */
    long lagMs() {
        Sample sample = sample();
        long now = realNanos();
        return (now - sample.nanosAt(now)) / 1_000_000;
    }

    private Sample sample() {
        return last.updateAndGet(sample -> {
            long now = realNanos();
            return now - sample.realNanos < SAMPLE_NANOS
                    ? sample
                    : new Sample(now, sample.nanosAt(now), currentSlowdown.getAsDouble());
        });
    }
}
