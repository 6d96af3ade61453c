package org.quorate.agent.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.gather.Survey;

/** One survey at a time for all viewers. It has no thread: the viewer who is first makes it, so none is made while nobody looks. */
final class Feed {
    private static final Duration BUDGET = Duration.ofSeconds(4);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** @param json a {@link View}, or an object with {@code failure}; one line */
    record Edition(long number, long madeNanos, byte[] json) {}

    private final Survey survey;
    private final Duration pause;
    /** Fair, so that all get an edition before the quickest begins the next. */
    private final Lock turn = new ReentrantLock(true);

    private volatile @Nullable Edition latest;

    /** @param pause between surveys */
    Feed(Survey survey, Duration pause) {
        this.survey = survey;
        this.pause = pause;
    }

    /** Waits for an edition that the viewer has not seen; 0 for one who has seen none. */
    Edition after(long seen) throws IOException, InterruptedException {
        Edition ready = unseen(seen);
        if (ready != null) {
            return ready;
        }
        turn.lockInterruptibly();
        try {
            ready = unseen(seen);
            return ready != null ? ready : next();
        } finally {
            turn.unlock();
        }
    }

    private @Nullable Edition unseen(long seen) {
        Edition last = latest;
        return last != null
                        && last.number > seen
                        && System.nanoTime() - last.madeNanos
                                < pause.plus(BUDGET).toNanos()
                ? last
                : null;
    }

    private Edition next() throws IOException, InterruptedException {
        Edition last = latest;
        if (last != null) {
            Thread.sleep(pause.minusNanos(System.nanoTime() - last.madeNanos));
        }
        Object content;
        try {
            content = View.of(survey.take(BUDGET));
        } catch (RuntimeException e) {
            content = Map.of("failure", "the survey has failed: " + e);
        }
        Edition made =
                new Edition(last == null ? 1 : last.number + 1, System.nanoTime(), MAPPER.writeValueAsBytes(content));
        latest = made;
        return made;
    }
}
