package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/**
 * Minimizes a failing scenario while it keeps failing in the same way: fewer steps, fewer nodes, one link, no crypto
 * and less traffic. The result need not be the smallest possible, but no single part of it can be removed.
 */
public final class ScenarioShrinker {
    private final BooleanSupplier goesOn;
    private final Consumer<Scenario> runner;
    private final String kind;
    private Scenario smallest;
    private AssertionError failure;
    private int runs;

    private ScenarioShrinker(
            Scenario failing, AssertionError failure, BooleanSupplier goesOn, Consumer<Scenario> runner) {
        this.runner = runner;
        this.smallest = failing;
        this.failure = failure;
        this.kind = kindOf(failure);
        this.goesOn = goesOn;
    }

    /** A minimized scenario, its failure, and the number of runs that it took to find it. */
    public record Result(Scenario scenario, AssertionError failure, int runs) {}

    /**
     * Minimizes a failing scenario.
     *
     * @param goesOn called before each run; when it returns false, the smallest scenario so far is returned
     */
    public static Result shrink(Scenario failing, AssertionError failure, BooleanSupplier goesOn) {
        return shrink(failing, failure, goesOn, ScenarioShrinker::runPlainly);
    }

    /** Minimizes a failing scenario with a runner that throws its failure. */
    public static Result shrink(
            Scenario failing, AssertionError failure, BooleanSupplier goesOn, Consumer<Scenario> runner) {
        ScenarioShrinker shrinker = new ScenarioShrinker(failing, failure, goesOn, runner);
        shrinker.shrink();
        return new Result(shrinker.smallest, shrinker.failure, shrinker.runs);
    }

    private static @Nullable AssertionError failureOf(Scenario scenario, Consumer<Scenario> runner) {
        try {
            runner.accept(scenario);
            return null;
        } catch (AssertionError violation) {
            return violation;
        } catch (RuntimeException broken) {
            return new AssertionError("the simulator crashed: " + broken, broken);
        }
    }

    private static void runPlainly(Scenario scenario) {
        new ScenarioRun(scenario).run();
    }

    private static String kindOf(AssertionError failure) {
        if (failure instanceof InvariantViolation violation) {
            return violation.invariant();
        }
        String message = String.valueOf(failure.getMessage());
        return message.substring(0, Math.min(message.length(), 16));
    }

    private boolean isStillFailing(Scenario candidate) {
        if (!goesOn.getAsBoolean()) {
            return false;
        }
        runs++;
        AssertionError other = failureOf(candidate, runner);
        if (other == null || !kindOf(other).equals(kind)) {
            return false;
        }
        smallest = candidate;
        failure = other;
        return true;
    }

    private void shrink() {
        boolean isSmaller = true;
        while (isSmaller && goesOn.getAsBoolean()) {
            isSmaller = dropSteps();
            isSmaller |= dropNodes();
            isSmaller |= simplifySetup();
        }
    }

    /** Tries to remove halves of the steps, then quarters and so on, down to single steps. */
    private boolean dropSteps() {
        boolean isSmaller = false;
        int chunk = Math.max(1, smallest.steps().size() / 2);
        while (true) {
            int at = 0;
            while (at < smallest.steps().size()) {
                List<ScenarioStep> rest = new ArrayList<>(smallest.steps());
                List<ScenarioStep> part = rest.subList(at, Math.min(at + chunk, rest.size()));
                part.removeIf(step -> !(step.action() instanceof ScenarioAction.Repair));
                if (rest.size() < smallest.steps().size() && isStillFailing(smallest.withSteps(rest))) {
                    isSmaller = true;
                } else {
                    at += chunk;
                }
            }
            if (chunk == 1) {
                return isSmaller;
            }
            chunk /= 2;
        }
    }

    private boolean dropNodes() {
        boolean isSmaller = false;
        while (smallest.setup().nodes() > 1) {
            int nodes = smallest.setup().nodes() - 1;
            List<ScenarioStep> rest = new ArrayList<>();
            for (ScenarioStep step : smallest.steps()) {
                ScenarioAction action = without(step.action(), nodes + 1);
                if (action != null) {
                    rest.add(new ScenarioStep(step.atNanos(), action));
                }
            }
            Scenario candidate = new Scenario(smallest.setup().withNodes(nodes), rest, smallest.durationNanos());
            if (!isStillFailing(candidate)) {
                return isSmaller;
            }
            isSmaller = true;
        }
        return isSmaller;
    }

    /**
     * Adapts an action to a cluster without the given node. Returns {@code null} if the action cannot do without that
     * node.
     */
    private static @Nullable ScenarioAction without(ScenarioAction action, int nodeId) {
        return switch (action) {
            case ScenarioAction.Partition partition -> {
                List<List<Integer>> groups = new ArrayList<>();
                for (List<Integer> group : partition.groups()) {
                    List<Integer> rest = new ArrayList<>(group);
                    rest.removeIf(id -> id == nodeId);
                    if (!rest.isEmpty()) {
                        groups.add(rest);
                    }
                }
                yield groups.isEmpty() ? null : new ScenarioAction.Partition(groups);
            }
            case ScenarioAction.NodeAction of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.Reject of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.SlowCpu of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.ClockDrift of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.DiskChange of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.DiskFault of -> of.nodeId() == nodeId ? null : of;
            case QdeviceScenarioActions.DeviceProcessAction of when of.nodeId() == nodeId -> null;
            case QdeviceScenarioActions.HeuristicsAction of when of.nodeId() == nodeId -> null;
            case QdeviceScenarioActions.CutOff of ->
                new QdeviceScenarioActions.CutOff(
                        of.server(),
                        of.nodeIds().stream().filter(id -> id != nodeId).toList());
            case ScenarioAction.QdeviceAction of -> of;
            case ScenarioAction.HaAction of -> of.nodeIds().contains(nodeId) ? null : of;
            case ScenarioAction.FileSystemAction of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.ClientAction of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.ExpectedVotes of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.Rekey of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.Impersonate of -> of.nodeId() == nodeId ? null : of;
            case ScenarioAction.Cut of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.ClearPathFaults of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Loss of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Bursts of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Latency of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Duplication of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Reordering of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Corruption of -> isAbout(of.paths(), nodeId) ? null : of;
            case ScenarioAction.Heal heal -> heal;
            case ScenarioAction.Capture capture -> capture;
            case ScenarioAction.Replay replay -> replay;
            case ScenarioAction.ChangeTraffic change -> change;
            case ScenarioAction.Check check -> without(check, nodeId);
            case ScenarioAction.Mtu mtu -> mtu;
            case ScenarioAction.Repair repair -> repair;
        };
    }

    /** Drops a check that names the node, because the check would mean something else without it. */
    private static @Nullable ScenarioAction without(ScenarioAction.Check check, int nodeId) {
        return switch (check.condition()) {
            case ScenarioAssertion.Together of -> of.nodeIds().contains(nodeId) ? null : check;
            case ScenarioAssertion.Quorate of -> of.nodeIds().contains(nodeId) ? null : check;
            case ScenarioAssertion.ReportedUnresponsive of ->
                of.silent() == nodeId || of.nodeId() == nodeId ? null : check;
            case ScenarioAssertion.ServiceOn of -> of.nodeIds().contains(nodeId) ? null : check;
            case ScenarioAssertion.Resets _ -> check;
            case ScenarioAssertion.CounterAbove of -> of.nodeId() == nodeId ? null : check;
            case ScenarioAssertion.Unchanged of -> of.nodeIds().contains(nodeId) ? null : check;
        };
    }

    private static boolean isAbout(NetworkPathSelector paths, int nodeId) {
        return paths.from() == nodeId || paths.to() == nodeId;
    }

    private boolean simplifySetup() {
        ScenarioSetup setup = smallest.setup();
        List<ScenarioSetup> simpler = List.of(
                setup.withTraffic(TrafficProfile.NONE),
                setup.withTraffic(TrafficProfile.LIGHT),
                setup.withCrypto("none none"),
                setup.withLinks(1),
                setup.withFiles(Math.min(1, setup.files())),
                new ScenarioSetup(
                        setup.nodes(),
                        setup.links(),
                        setup.crypto(),
                        setup.totem(),
                        List.of(),
                        Map.of(),
                        setup.nodeLists(),
                        setup.traffic(),
                        setup.files(),
                        setup.majorityWrites(),
                        setup.ha(),
                        setup.seed()));
        for (ScenarioSetup candidate : simpler) {
            boolean isMoreTraffic =
                    setup.traffic() == TrafficProfile.NONE && candidate.traffic() != TrafficProfile.NONE;
            if (!candidate.equals(setup) && !isMoreTraffic && isStillFailing(smallest.withSetup(candidate))) {
                return true;
            }
        }
        return false;
    }
}
