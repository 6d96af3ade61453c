package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.ha.store.PveStore;

/**
 * Runs a {@link PreflightPass} in the background, and reuses its result. A pass starts many programs, so it may take
 * longer than a query, and must not be repeated for each poll of a dashboard.
 */
final class PreflightProbe {
    private static final Duration LEAST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /** For this long, a result without a problem serves the collections that nobody has asked for. */
    private static final Duration ROUTINE_PAUSE = Duration.ofMinutes(10);

    /** A pause is this many times as long as the pass before it would have taken without an overload. */
    private static final int PAUSE_FACTOR = 3;

    /**
     * If a faster pass is followed by one that is late, something has begun to hang, and its result no longer holds.
     */
    private static final Duration SLOW_PASS = Duration.ofSeconds(1);

    /** Up to this age, the result of a slow pass stands in for the next one. */
    private static final Duration LIFETIME = Duration.ofMinutes(3);

    private record Result(Object inputs, PreflightFacts facts, long tookNanos, long endedNanos) {}

    private final ProbeClock clock;
    private @Nullable Future<Result> running;
    private @Nullable Result last;

    PreflightProbe(ProbeClock clock) {
        this.clock = clock;
    }

    /** Returns nothing without HA services, or without quorum, where the files are too old for a forecast. */
    Optional<PreflightFacts> inspect(
            NodePaths nodePaths, HaFilesProbe.@Nullable Reading reading, boolean isRoutine, ProbeDeadline deadline)
            throws IOException {
        return reading == null || reading.tree().state() != PmxcfsFacts.State.WRITABLE
                ? Optional.empty()
                : Optional.of(read(
                        inputsOf(reading), () -> new PreflightPass(nodePaths, reading).run(), isRoutine, deadline));
    }

    /** Returns what a result depends on, without the time stamps that change in every round. */
    private static Object inputsOf(HaFilesProbe.Reading reading) {
        HaClusterState state = reading.state();
        Map<String, String> configuration = new HashMap<>(reading.files());
        configuration
                .keySet()
                .removeIf(path ->
                        !path.equals(PveStore.OBJECTIONS) && (!path.endsWith(".cfg") || path.startsWith("priv/")));
        return List.of(
                configuration,
                reading.tree().online(),
                // Each step of a rolling operation, such as an upgrade, can change what a node has.
                Optional.ofNullable(reading.tree().rolling()).map(RollingFacts::deadlineMs),
                state.services(),
                state.disarm(),
                state.nodes().stream()
                        .map(node -> List.of(node.state(), node.mode()))
                        .toList());
    }

    /** Returns a recent result for these inputs, and begins a pass if there is none. At most one runs at a time. */
    PreflightFacts read(Object inputs, Callable<PreflightFacts> pass, boolean isRoutine, ProbeDeadline deadline)
            throws IOException {
        try {
            Result result;
            do {
                // The lock is not held meanwhile, because each caller has a deadline of its own.
                result = deadline.await(reuseOrBegin(inputs, pass, isRoutine));
            } while (!result.inputs().equals(inputs));
            return result.facts();
        } catch (ProbeDeadline.DeadlineExceededException late) {
            return standIn(inputs).orElseThrow(() -> late);
        } catch (IOException failed) {
            forgetFailedPass();
            throw failed;
        }
    }

    /** The pass that is under way may have other inputs. One that has failed is kept until a caller has seen that. */
    private synchronized Future<Result> reuseOrBegin(Object inputs, Callable<PreflightFacts> pass, boolean isRoutine) {
        if (running != null && running.state() == Future.State.SUCCESS) {
            last = running.resultNow();
            running = null;
        }
        if (last != null && last.inputs().equals(inputs) && age(last) < pauseAfter(last, isRoutine)) {
            return CompletableFuture.completedFuture(last);
        }
        if (running == null) {
            running = ProbeDeadline.begin("preflight", () -> {
                long began = clock.nanos();
                PreflightFacts facts = pass.call();
                return new Result(inputs, facts, clock.nanos() - began, clock.realNanos());
            });
        }
        return running;
    }

    private synchronized void forgetFailedPass() {
        if (running != null && running.state() == Future.State.FAILED) {
            running = null;
        }
    }

    private synchronized Optional<PreflightFacts> standIn(Object inputs) {
        return Optional.ofNullable(last)
                .filter(result -> result.inputs().equals(inputs)
                        && result.tookNanos() >= SLOW_PASS.toNanos()
                        && age(result) < LIFETIME.toNanos())
                .map(Result::facts)
                .map(old -> new PreflightFacts(
                        old.placements(),
                        old.services(),
                        old.listeners(),
                        old.reclaimableKib(),
                        true,
                        old.inventory()));
    }

    private long age(Result result) {
        return clock.realNanos() - result.endedNanos();
    }

    private static long pauseAfter(Result result, boolean isRoutine) {
        if (isRoutine
                && result.facts().services().stream()
                        .allMatch(each -> each.problems().isEmpty()
                                && each.untested().isEmpty()
                                && (each.usage() == null
                                        || each.usage().localData().isEmpty())
                                && each.replicas().stream()
                                        .allMatch(replica -> replica.risk().isEmpty()
                                                && replica.doubt().isEmpty()))) {
            return ROUTINE_PAUSE.toNanos();
        }
        return Math.clamp(PAUSE_FACTOR * result.tookNanos(), LEAST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
    }
}
