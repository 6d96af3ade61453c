package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.UnknownReason;

/**
 * Runs probes in parallel. A probe that hangs is not started again until it has returned, so that threads do not pile
 * up.
 */
final class ProbeExecutor {
    private final Map<String, Future<?>> running = new ConcurrentHashMap<>();
    private final Map<String, UnknownReason> unknown = new TreeMap<>();

    private volatile Runnable onResult = () -> {};

    /** A probe that has been started. */
    final class PendingProbe<T> {
        private final String what;
        private final Future<T> answer;

        private PendingProbe(String what, Future<T> answer) {
            this.what = what;
            this.answer = answer;
        }

        /** Returns the result or, if the probe fails or times out, records it as unknown and returns {@code null}. */
        @Nullable
        T orNull(ProbeDeadline probeDeadline) {
            try {
                return probeDeadline.await(answer);
            } catch (IOException failed) {
                unknown.put(what, UnknownReason.of(String.valueOf(failed.getMessage())));
                return null;
            }
        }

        /**
         * Waits for the result on behalf of another probe, from that probe's thread. It records nothing: a failure is reported once,
         * by whoever calls {@link #or}.
         */
        T peek(T otherwise, ProbeDeadline probeDeadline) {
            try {
                return probeDeadline.await(answer);
            } catch (IOException reportedElsewhere) {
                return otherwise;
            }
        }

        /** Works like {@link #peek}, but throws if the probe fails or times out. */
        T await(ProbeDeadline probeDeadline) throws IOException {
            return probeDeadline.await(answer);
        }

        /** Returns the result if the probe has already succeeded, without waiting. */
        T ifDone(T otherwise) {
            return answer.state() == Future.State.SUCCESS ? answer.resultNow() : otherwise;
        }

        /** Returns the result if the probe has already succeeded, and then removes its key from {@code missing}. */
        Optional<T> takeIfDone(Map<String, UnknownReason> missing) {
            if (answer.state() != Future.State.SUCCESS) {
                return Optional.empty();
            }
            missing.remove(what);
            return Optional.of(answer.resultNow());
        }

        T or(T otherwise, ProbeDeadline probeDeadline) {
            return Objects.requireNonNullElse(orNull(probeDeadline), otherwise);
        }
    }

    /** Sets what is called in the thread of each probe that succeeds. */
    void onResult(Runnable listener) {
        onResult = listener;
    }

    <T> PendingProbe<T> ask(String what, Callable<T> question) {
        Future<?> earlier = running.get(what);
        if (earlier != null && !earlier.isDone()) {
            return new PendingProbe<>(
                    what, CompletableFuture.failedFuture(new ProbeDeadline.DeadlineExceededException()));
        }
        Future<T> answer = ProbeDeadline.begin(what, () -> {
            T result = question.call();
            onResult.run();
            return result;
        });
        running.put(what, answer);
        return new PendingProbe<>(what, answer);
    }

    /** Starts the probe if it applies. Otherwise its result is {@code nothing}, and no thread is started. */
    <T> PendingProbe<T> askIf(boolean applies, String what, Callable<T> question, T nothing) {
        return applies ? ask(what, question) : new PendingProbe<>(what, CompletableFuture.completedFuture(nothing));
    }

    /** Records something as unknown, unless a reason is already recorded for it. */
    void note(String what, UnknownReason reason) {
        unknown.putIfAbsent(what, reason);
    }

    /** Records the dependent probes as unknown if their input has been recorded as late. */
    void noteIfLate(String input, String... dependents) {
        if (UnknownReason.TIMED_OUT.equals(unknown.get(input))) {
            List.of(dependents).forEach(what -> note(what, UnknownReason.TIMED_OUT));
        }
    }

    /** Returns the number of probes that have not returned. Any thread may call it. */
    long pending() {
        return running.values().stream().filter(answer -> !answer.isDone()).count();
    }

    /** Returns and clears everything that has been recorded as unknown since the last call. */
    Map<String, UnknownReason> takeUnknown() {
        Map<String, UnknownReason> all = new TreeMap<>(unknown);
        unknown.clear();
        return all;
    }
}
