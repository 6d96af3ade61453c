package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.firstMachine;
import static org.quorate.management.simulation.OperationScenarios.inviteDevice;
import static org.quorate.management.simulation.OperationScenarios.withHaGuest;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.management.OperationException;
import org.quorate.management.rolling.RollingOperation;
import org.quorate.management.rolling.RollingOperation.Resumption;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;

/** Rolling operations on simulated clusters. The operator works on the machine a. */
final class RollingScenarios {
    static final FakeCluster TWO =
            after(withMachine(after(firstMachine(), OperationScenarios.create()), "b", "b", 2), add("b"));
    static final FakeCluster THREE = after(withMachine(TWO, "c", "c", 3), add("c"));
    static final FakeCluster WITH_HA = withHaGuest(THREE, "a");
    static final FakeCluster WITH_QDEVICE = after(TWO, inviteDevice());

    private RollingScenarios() {}

    static List<OperationScenario> all() {
        return List.of(
                scenario("rolling reboot with HA", WITH_HA, reboot("a", "b")),
                scenario("rolling run with hooks and a QDevice", WITH_QDEVICE, run()));
    }

    static RollingPlan reboot(String... nodes) {
        return new RollingPlan(List.of(nodes), List.of(), true, "", "", false, false, 600);
    }

    static RollingPlan restart(String... nodes) {
        return new RollingPlan(List.of(nodes), List.of(), false, "", "", false, false, 600);
    }

    static RollingPlan run(String... nodes) {
        return new RollingPlan(
                List.of(nodes), List.of("upgrade"), false, "umount /gfs", "mount /gfs", false, false, 600);
    }

    private static OperationScenario scenario(String name, FakeCluster start, RollingPlan plan) {
        return OperationScenario.of(name, start, "b", cluster -> start(cluster, plan) && finish(cluster) == Status.DONE)
                .recoveredBy(cluster -> {
                    boolean runs = state(cluster)
                            .map(state -> resume(
                                    cluster, state.status() == Status.JOB_LOST ? Resumption.RETRY : Resumption.DEFAULT))
                            .orElseGet(() -> start(cluster, plan));
                    return runs && finish(cluster) == Status.DONE;
                });
    }

    static boolean start(FakeCluster cluster, RollingPlan plan) {
        return start(cluster, plan, RollingDetails.of("", false, false));
    }

    static boolean start(FakeCluster cluster, RollingPlan plan, RollingDetails details) {
        FakeHaMaster.round(cluster);
        return cluster.node("a").run((host, console) -> {
            RollingOperation operation = new RollingOperation(host, console);
            RollingOperation.Preview preview = operation.preview(plan, details, () -> cluster.inspection);
            preview.forecasts().values().forEach(console::print);
            preview.interruptions().forEach(interruption -> console.print(interruption.text()));
            preview.remarks().forEach(console::print);
            operation.start(preview);
        });
    }

    static boolean resume(FakeCluster cluster, Resumption resumption) {
        return cluster.node("a").run((host, console) -> new RollingOperation(host, console).resume(resumption));
    }

    static Optional<RollingState> state(FakeCluster cluster) {
        return cluster.nodes.stream()
                .filter(node -> node.pmxcfs.isWritable())
                .findFirst()
                .flatMap(node -> parse(node.files.content(RollingFile.PATH), node.files.content(RollingFile.DETAILS)));
    }

    static Optional<RollingState> parse(String text, String details) {
        try {
            return RollingState.parse(text, details);
        } catch (OperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Lets time pass until the operation has paused or ended. */
    static Status finish(FakeCluster cluster) {
        runUntil(
                cluster,
                () -> state(cluster)
                        .filter(state -> state.status() != Status.RUNNING)
                        .isPresent());
        return state(cluster).orElseThrow().status();
    }

    static void runUntil(FakeCluster cluster, BooleanSupplier condition) {
        for (int round = 0; !condition.getAsBoolean(); round++) {
            assertThat(round).as(() -> String.join("\n", cluster.transcript)).isLessThan(300);
            FakeHaMaster.round(cluster);
            // The runners have timers, so their upkeep must not be skipped.
            cluster.changes++;
            cluster.advance(Duration.ofSeconds(15));
        }
    }
}
