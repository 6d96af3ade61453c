package org.quorate.system.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.system.InteropTest;
import org.quorate.system.NodeImplementation;
import org.quorate.system.differential.checker.ClientHistoryChecker;
import org.quorate.system.differential.checker.Observation;
import org.quorate.system.differential.checker.PropertyViolation;
import org.quorate.system.differential.checker.RunHistory;

/** Runs each script on corosync, on Quorate and in simulation. The clients must observe the same. */
class DifferentialTest extends InteropTest {
    private static final int REFERENCE_ATTEMPTS = 3;

    static List<String> scripts() {
        return ScenarioResources.ALL;
    }

    @Test
    void clientsSeeTheSame() throws Exception {
        compare("halves");
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("scripts")
    void clientsSeeTheSameInEveryScript(String name) throws Exception {
        compare(name);
    }

    private static void compare(String name) throws Exception {
        PhasedScenario phasedScenario = ScenarioResources.named(name);
        long started = System.nanoTime();
        List<RunHistory> runs = new ArrayList<>();
        CompletableFuture<RunHistory> real = inThread(() -> reference(phasedScenario));
        CompletableFuture<RunHistory> ours = inThread(() -> perform(phasedScenario, NodeImplementation.QUORATE));
        try {
            runs.add(real.join());
            runs.add(ours.join());
        } catch (CompletionException e) {
            // This waits for the other run, which stops its own processes.
            CompletableFuture.allOf(real, ours).exceptionally(failure -> null).join();
            throw e;
        }
        runs.add(ScriptRunner.perform(phasedScenario, new SimulatedEnvironment(phasedScenario)));
        for (RunHistory run : runs) {
            HistoryFiles.save(run, "differential-" + phasedScenario.name() + "-histories/" + run.ring());
        }
        List<PropertyViolation> findings = new ArrayList<>();
        runs.forEach(run -> findings.addAll(ClientHistoryChecker.check(run)));
        findings.addAll(ClientHistoryChecker.compare(runs));
        assertThat(findings)
                .as("script %s; the histories are in target/interop", name)
                .isEmpty();
        note("script " + name + ": " + runs.getFirst().steps().size() + " phases, "
                + runs.getFirst().clients().size() + " clients, messages delivered "
                + runs.stream().map(RunHistory::deliveries).toList() + " by corosync, quorate, simulation; "
                + (System.nanoTime() - started) / 1_000_000_000 + " s");
    }

    /**
     * Runs the script on corosync. In the script "loss", a lost ping can take its link down for a whole token timeout,
     * and it then sometimes evicts a node. Quorate must keep all nodes, so such a run is no reference.
     */
    private static RunHistory reference(PhasedScenario scenario) {
        for (int attempt = 1; attempt <= REFERENCE_ATTEMPTS; attempt++) {
            RunHistory run = perform(scenario, NodeImplementation.REAL);
            if (!scenario.name().equals("loss") || !hasLostANode(run)) {
                return run;
            }
            note("script loss: corosync has evicted a node in attempt " + attempt);
        }
        throw new AssertionError(
                "corosync has evicted a node in all " + REFERENCE_ATTEMPTS + " runs of the script loss");
    }

    private static boolean hasLostANode(RunHistory run) {
        return run.clients().stream()
                .flatMap(client -> client.observations().stream())
                .anyMatch(seen ->
                        seen instanceof Observation.Nodes nodes && !nodes.left().isEmpty());
    }

    private static RunHistory perform(PhasedScenario scenario, NodeImplementation implementation) {
        return ScriptRunner.perform(scenario, new RealClusterEnvironment(scenario, implementation));
    }

    private static CompletableFuture<RunHistory> inThread(Supplier<RunHistory> work) {
        return CompletableFuture.supplyAsync(work, task -> Thread.ofPlatform().start(task));
    }
}
