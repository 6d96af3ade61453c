package org.quorate.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Times file accesses. */
final class Stopwatch {
    interface Access {
        /** @param count the number of accesses before this one */
        void run(int count) throws IOException;
    }

    interface Work {
        void run() throws IOException;
    }

    private Stopwatch() {}

    /** Repeats an access for this long, and returns the duration of each in ns, in ascending order. */
    static List<Long> repeat(long millis, Access access) {
        List<Long> times = new ArrayList<>();
        long started = System.nanoTime();
        long end = started + millis * 1_000_000;
        try {
            while (started < end) {
                access.run(times.size());
                long ended = System.nanoTime();
                times.add(ended - started);
                started = ended;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return times.stream().sorted().toList();
    }

    static double millis(Work work) throws IOException {
        long started = System.nanoTime();
        work.run();
        return (System.nanoTime() - started) / 1e6;
    }
}
