package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a scenario once for each fault at each of its calls, and compares the outcome with that of an undisturbed run. */
final class FaultSweep {
    /** A run that has broken a guarantee. */
    record Failure(InjectedFault fault, int index, String call, String problem, List<String> transcript) {
        @Override
        public String toString() {
            return fault + " at call " + index + ", " + call + ": " + problem;
        }
    }

    private final OperationScenario scenario;
    private final Set<String> old;
    private final List<ClusterState> rolledBack = new ArrayList<>();
    private final List<ClusterState> completed = new ArrayList<>();
    private final Set<String> members;

    private final List<ConfSummary> confs;
    private final List<FaultPlan.Step> steps;
    private int runs;

    FaultSweep(OperationScenario scenario) {
        this.scenario = scenario;
        FakeCluster before = scenario.start().copy();
        FakeCluster after = scenario.start().copy();
        old = ClusterState.contents(before);
        FaultPlan recording = new FaultPlan();
        after.plan = recording;
        addOutcomes(after);
        steps = List.copyOf(recording.steps);
        for (OperationScenario.Operation leftover : scenario.leftovers()) {
            FakeCluster cluster = scenario.start().copy();
            assertThat(leftover.run(cluster)).as("%s", cluster.transcript).isTrue();
            cluster.idle();
            addOutcomes(cluster);
        }
        members = quorate(before);
        members.retainAll(quorate(after));
        confs = Stream.of(before, after)
                .map(cluster -> cluster.nodes.stream()
                        .map(FakeNode::confOnDisk)
                        .max(Comparator.comparingLong(ConfSummary::version))
                        .orElseThrow())
                .toList();
    }

    private void addOutcomes(FakeCluster cluster) {
        rolledBack.add(ClusterState.of(cluster, old));
        assertThat(scenario.operation().run(cluster))
                .as("%s", String.join("\n", cluster.transcript))
                .isTrue();
        cluster.plan = null;
        cluster.idle();
        completed.add(ClusterState.of(cluster, old));
        assertThat(completed.getLast()).isNotEqualTo(rolledBack.getLast());
    }

    private static Set<String> quorate(FakeCluster cluster) {
        return cluster.nodes.stream()
                .filter(node -> node.corosync != null && node.corosync.votequorum.isQuorate())
                .map(node -> node.label)
                .collect(Collectors.toCollection(HashSet::new));
    }

    int runs() {
        return runs;
    }

    /** Runs the operation without a fault. The checker still tries every partition and restart at every step. */
    void runUndisturbed() {
        FakeCluster cluster = scenario.start().copy();
        cluster.checker.watch(members, confs, scenario.assertedOff());
        assertThat(scenario.operation().run(cluster))
                .as("%s", cluster.transcript)
                .isTrue();
        cluster.idle();
    }

    /** Returns the runs with these faults, at the calls whose index is chosen, that have broken a guarantee. */
    List<Failure> run(Set<InjectedFault> faults, IntPredicate isChosen) {
        List<Failure> failures = new ArrayList<>();
        for (int index = 0; index < steps.size(); index++) {
            for (InjectedFault fault : steps.get(index).faults()) {
                if (!faults.contains(fault)
                        || !isChosen.test(index)
                        || (fault == InjectedFault.POWER_CUT_OF_PEER
                                && scenario.peer().isEmpty())) {
                    continue;
                }
                FakeCluster cluster = scenario.start().copy();
                try {
                    runs++;
                    run(cluster, new FaultPlan(index, fault, scenario.peer()), fault);
                } catch (AssertionError e) {
                    failures.add(new Failure(
                            fault,
                            index,
                            steps.get(index).description(),
                            String.valueOf(e.getMessage()),
                            cluster.transcript));
                }
            }
        }
        return failures;
    }

    private void run(FakeCluster cluster, FaultPlan plan, InjectedFault fault) {
        cluster.checker.watch(scenario.interruptsQuorum() ? Set.of() : members, confs, scenario.assertedOff());
        cluster.plan = plan;
        boolean hasSucceeded = scenario.operation().run(cluster);
        cluster.plan = null;
        if (!plan.hasStruck()) {
            throw new AssertionError("the run has not reached the call, so it is not repeatable");
        }
        if (fault == InjectedFault.KILL_AND_RETRY) {
            hasSucceeded = scenario.recovery().run(cluster);
        }
        if (scenario.interruptsQuorum() && fault != InjectedFault.POWER_CUT && fault != InjectedFault.RESET) {
            // The end of the command has freed the machine's lock, so the reconciler's next run must not be skipped.
            cluster.changes++;
            cluster.advance(Duration.ofSeconds(2));
            assertThat(quorate(cluster))
                    .as("the nodes with quorum after one run of the reconciler")
                    .containsAll(members);
        }
        cluster.idle();
        ClusterState state = ClusterState.of(cluster, old);
        if (hasSucceeded) {
            require(completed, state, "the command reports success, but");
            return;
        }
        // To save time, a rollback is followed by another attempt only after the rarer faults.
        if (completed.contains(state) || (fault == InjectedFault.ERROR && rolledBack.contains(state))) {
            return;
        }
        if (scenario.endsByItself()) {
            require(
                    Stream.concat(rolledBack.stream(), completed.stream()).toList(),
                    state,
                    "the upkeep neither completes nor rolls back:");
        }
        cluster.transcript.add("[the operator recovers]");
        // The command may refuse because nothing is left to do, so only the state counts.
        boolean _ = scenario.recovery().run(cluster);
        cluster.idle();
        require(completed, ClusterState.of(cluster, old), "the recovery does not complete the operation:");
    }

    private static void require(List<ClusterState> allowed, ClusterState state, String problem) {
        if (!allowed.contains(state)) {
            List<String> nearest = allowed.stream()
                    .map(state::differencesFrom)
                    .min(Comparator.comparingInt(List::size))
                    .orElseThrow();
            throw new AssertionError(problem + ' ' + String.join("; ", nearest));
        }
    }
}
