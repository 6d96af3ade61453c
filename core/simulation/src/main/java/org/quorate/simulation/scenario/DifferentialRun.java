package org.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.ha.HaPolicy;
import org.quorate.simulation.ha.BoundedRecovery;
import org.quorate.simulation.ha.CoroutineThreads;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.NoMoreHarmThanProxmox;
import org.quorate.simulation.ha.UnsafeSchedule;

/**
 * Runs one schedule under Quorate's policy and under Proxmox's, side by side, and checks {@link NoMoreHarmThanProxmox}. Once the policies
 * have put a service on different nodes, a fault would hit it in only one run. A fault or a command is therefore left out of both runs if
 * they differ at its time. A step that ends a fault is always taken.
 */
public final class DifferentialRun {
    private static final long SECOND = 1_000_000_000L;
    private static final Pattern CURE =
            Pattern.compile("(start|resume|ifup) .*|.* (started|resumed|responds|works|sound)");

    private final Scenario scenario;
    private final ScenarioRun ours;
    private final ScenarioRun theirs;
    private final NoMoreHarmThanProxmox comparison;
    private final List<ScenarioStep> omitted = new ArrayList<>();

    /**
     * The result of a comparison that has passed.
     *
     * @param exception why Quorate was allowed to do worse, or nothing if it did no worse
     * @param omitted the steps that were left out
     */
    public record Outcome(Optional<UnsafeSchedule> exception, List<ScenarioStep> omitted) {}

    /**
     * Prepares a comparison.
     *
     * @param ours a new run of the scenario
     * @param theirs a new run of {@link #underProxmox}
     */
    public DifferentialRun(Scenario scenario, ScenarioRun ours, ScenarioRun theirs) {
        this.scenario = scenario;
        this.ours = ours;
        this.theirs = theirs;
        comparison =
                new NoMoreHarmThanProxmox(ours.ha().orElseThrow(), theirs.ha().orElseThrow());
    }

    /** Compares the policies on the cluster that the scenario describes. */
    public static Outcome compare(Scenario scenario, CoroutineThreads threads) {
        return new DifferentialRun(
                        scenario, new ScenarioRun(scenario, threads), new ScenarioRun(underProxmox(scenario), threads))
                .run();
    }

    /** Returns a scenario with HA as Proxmox's daemons would meet it, which have no guards and use no fence devices. */
    public static Scenario underProxmox(Scenario scenario) {
        HaSetup ha = requireNonNull(scenario.setup().ha());
        return scenario.withSetup(scenario.setup().withHa(ha.withPolicy(HaPolicy.PROXMOX)))
                .withSteps(scenario.steps().stream()
                        .filter(step -> appliesToProxmox(step.action()))
                        .toList());
    }

    private static boolean appliesToProxmox(ScenarioAction action) {
        return !(action instanceof ScenarioAction.Check) && !HaScenarioSyntax.needsGuards(action);
    }

    /**
     * Runs both to their end.
     *
     * @throws AssertionError if Quorate's run violates an invariant, or does worse without an excuse
     */
    public Outcome run() {
        List<ScenarioRun> both = List.of(ours, theirs);
        try {
            for (ScenarioRun run : both) {
                run.begin(List.of());
                run.ha().orElseThrow().begin();
            }
            scenario.steps().stream()
                    .filter(step -> step.atNanos() <= scenario.durationNanos())
                    .forEach(this::take);
            runUntil(scenario.durationNanos());
            long latestNanos = nowNanos() + BoundedRecovery.BOUND_SECONDS * SECOND;
            while (!haveSettled() || (comparison.isOpen() && nowNanos() < latestNanos)) {
                runUntil(nowNanos() + SECOND);
            }
            return new Outcome(comparison.verdict(), List.copyOf(omitted));
        } finally {
            both.forEach(run -> run.ha().orElseThrow().end());
        }
    }

    private boolean haveSettled() {
        return ours.ha().orElseThrow().hasSettled();
    }

    private void take(ScenarioStep step) {
        runUntil(step.atNanos());
        if (!endsFault(step.action()) && !comparison.prepareFault()) {
            omitted.add(step);
            return;
        }
        ours.take(step);
        if (appliesToProxmox(step.action())) {
            theirs.take(step);
        }
    }

    private static boolean endsFault(ScenarioAction action) {
        return switch (action) {
            case ScenarioAction.Heal _,
                    ScenarioAction.ClearPathFaults _,
                    ScenarioAction.Repair _,
                    ScenarioAction.Check _,
                    HaScenarioActions.Arm _ -> true;
            case ScenarioAction.Cut cut -> !cut.cut();
            case HaScenarioActions.HeartbeatCut cut -> !cut.cut();
            case QdeviceScenarioActions.CutOff cut -> cut.nodeIds().isEmpty();
            default -> CURE.matcher(action.text()).matches();
        };
    }

    private long nowNanos() {
        return ours.cluster().nowNanos();
    }

    private void runUntil(long endNanos) {
        while (nowNanos() < endNanos) {
            long next = Math.min(endNanos, nowNanos() + SECOND);
            ours.runUntil(next);
            theirs.runUntil(next);
            comparison.sample();
        }
    }
}
