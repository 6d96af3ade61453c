package org.quorate.qdevice.device;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.wire.HeuristicsResult;

/** Schedules the heuristics and records their results (spec 80 §7.2). A new run replaces one that is in progress. */
final class HeuristicsScheduler {
    enum Cause {
        REGULAR,
        MEMBERSHIP,
        CONNECT
    }

    HeuristicsSettings plan;
    HeuristicsResult latest = HeuristicsResult.UNDEFINED;

    private final QdeviceOutputs host;
    private final Runnable onResult;
    private final Timer interval;
    private final Timer timeout;
    private final Set<Cause> waiting = EnumSet.noneOf(Cause.class);
    private final Map<Cause, HeuristicsResult> results = new EnumMap<>(Cause.class);

    HeuristicsScheduler(HeuristicsSettings plan, QdeviceOutputs host, Timers timers, Runnable onResult) {
        this.plan = plan;
        this.host = host;
        this.onResult = onResult;
        interval = timers.create("heuristics", () -> run(Cause.REGULAR));
        // A command hangs on storage that this node has lost. The new ring is not reported until there is a result, so
        // the hang must count as a failure, or qnetd could not decide for the healthy side.
        timeout = timers.create("heuristics timeout", () -> {
            host.log(Level.WARNING, "Not all heuristics execs finished on time");
            finish(HeuristicsResult.FAIL);
        });
    }

    void run(Cause cause) {
        interval.cancel();
        waiting.add(cause);
        if (plan.isOn()) {
            host.abandonHeuristics();
            timeout.start(QdeviceSettings.nanos(
                    waiting.contains(Cause.MEMBERSHIP) ? plan.syncTimeoutMillis() : plan.timeoutMillis()));
            host.runHeuristics(plan.commands(), this::finish);
        } else {
            finish(HeuristicsResult.UNDEFINED);
        }
    }

    private void finish(HeuristicsResult result) {
        timeout.cancel();
        host.abandonHeuristics();
        if (result != latest && latest != HeuristicsResult.UNDEFINED) {
            host.log(
                    result == HeuristicsResult.FAIL ? Level.ERROR : Level.NOTICE,
                    "Heuristics result changed from " + latest + " to " + result);
            host.remember(
                    EventData.of(
                            result == HeuristicsResult.FAIL
                                    ? EventCode.HEURISTICS_FAILED
                                    : EventCode.HEURISTICS_PASSED),
                    "from " + latest + " to " + result);
        }
        latest = result;
        waiting.forEach(cause -> results.put(cause, result));
        waiting.clear();
        if (plan.isRegular()) {
            interval.start(QdeviceSettings.nanos(plan.intervalMillis()));
        }
        onResult.run();
    }

    /** Returns whether the node lists for qnetd have to wait for the result. */
    boolean isAwaited() {
        return waiting.contains(Cause.MEMBERSHIP) || waiting.contains(Cause.CONNECT);
    }

    HeuristicsResult result(Cause cause) {
        return results.getOrDefault(cause, HeuristicsResult.UNDEFINED);
    }
}
