package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.RollingScenarios.finish;
import static org.quorate.management.simulation.RollingScenarios.resume;
import static org.quorate.management.simulation.RollingScenarios.runUntil;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.management.host.EtcPve;
import org.quorate.management.rolling.RollingOperation;
import org.quorate.management.rolling.RollingOperation.Resumption;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;

/** Operates a simulated cluster of the nodes a, b and c, in which HA runs {@code vm:500} on a. */
abstract class RollingTestBase {
    FakeCluster cluster = RollingScenarios.WITH_HA.copy();

    FakeRollingJobs jobs(String node) {
        return cluster.node(node).jobs;
    }

    RollingState state() {
        return RollingScenarios.state(cluster).orElseThrow();
    }

    ManagerStatus ha() {
        return FakeHaMaster.status(cluster.node("a"));
    }

    void succeeds(boolean result) {
        assertThat(result).as("%s", cluster.transcript).isTrue();
        cluster.transcript.clear();
    }

    void refused(boolean result, String reason) {
        assertThat(result).isFalse();
        assertThat(String.join("\n", cluster.transcript)).contains(reason);
        cluster.transcript.clear();
    }

    void ends(Status status, String reason) {
        assertThat(finish(cluster)).as("%s", cluster.transcript).isEqualTo(status);
        assertThat(state().reason()).contains(reason);
    }

    /** Lets more time pass than an obstacle may last. */
    void waitsFor(String reason) {
        Instant end = cluster.now().plus(Duration.ofMinutes(4));
        runUntil(cluster, () -> cluster.now().isAfter(end));
        assertThat(state().status()).as(state().reason()).isEqualTo(Status.RUNNING);
        assertThat(state().reason()).contains(reason);
    }

    void completesAfter(Resumption resumption) {
        succeeds(resume(cluster, resumption));
        ends(Status.DONE, "");
    }

    void runTo(RollingStep step) {
        runUntil(cluster, () -> state().step() == step);
    }

    /** Stops when a command waits for the master. */
    void runToHaCommand() {
        runUntil(
                cluster,
                () -> !cluster.node("a")
                        .files
                        .content(EtcPve.ROOT.resolve("ha/crm_commands"))
                        .isEmpty());
    }

    void write(String file, String text) {
        succeeds(OperationScenarios.write("a", file, text).run(cluster));
    }

    void abort() {
        succeeds(cluster.node("c").run((host, console) -> new RollingOperation(host, console).abort()));
    }

    static RollingPlan rebootWithoutPreflight(String node) {
        return new RollingPlan(List.of(node), List.of(), true, "", "", false, true, 600);
    }
}
