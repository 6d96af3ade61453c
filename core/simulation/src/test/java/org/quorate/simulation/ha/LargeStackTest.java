package org.quorate.simulation.ha;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.VirtualCoroutineThreads;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.files.SimulatedFileSystem;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.timeline.NodeTimelineState;
import org.quorate.simulation.timeline.SimulationTimeline;

/**
 * The ring, the file systems and HA of a large cluster, with default timeouts and the status updates of pvestatd: a cold start, the
 * loss of a node, the failover of its guest, and its return. No other node may be evicted or reset.
 */
class LargeStackTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long STATUS_EVERY_NANOS = 10 * SECOND;

    /** A node reports on itself, on its guests and on its storages. */
    private static final int SAMPLES = 8;

    private static final String REPORTED_AT = "reported-at";
    private static final int LOST = 3;

    @Test
    void fiveNodes() {
        survivesTheLossOfANode(5, 5, 40, 140, 160);
    }

    @Test
    @Tag("soak")
    void thirtyTwoNodes() {
        survivesTheLossOfANode(32, 32, 40, 140, 160);
    }

    @Test
    @Tag("soak")
    void sixtyFourNodes() {
        survivesTheLossOfANode(64, 8, 40, 170, 200);
    }

    private static void survivesTheLossOfANode(int size, int guests, int lossSecond, int returnSecond, int endSecond) {
        List<Integer> all = IntStream.rangeClosed(1, size).boxed().toList();
        List<Integer> survivors = all.stream().filter(id -> id != LOST).toList();
        StringBuilder script = new StringBuilder("nodes " + size + "\nha leases\nduration " + endSecond + "s\n");
        all.subList(0, guests).forEach(id -> script.append("service vm:%d on %d\n".formatted(100 + id, id)));
        script.append("at %ds kill %d\n".formatted(lossSecond, LOST));
        script.append("at %ds check service vm:%d on %s\n"
                .formatted(returnSecond, 100 + LOST, SimulationTimeline.numbers(survivors)));
        script.append("at %ds start %d\n".formatted(returnSecond, LOST));
        Scenario scenario = HaScripts.parseAsItIs(script.toString());
        SimulationTimeline timeline = new SimulationTimeline(Map.of());
        ScenarioRun run =
                new ScenarioRun(scenario, scenario.setup().plan()::build, timeline, new VirtualCoroutineThreads());
        FileSystemSimulation files = requireNonNull(run.files());
        files.replicateStatus();
        all.forEach(
                id -> run.cluster().schedule(id * STATUS_EVERY_NANOS / size, () -> reportStatus(files.machine(id))));

        HaSimulation ha = HaScripts.run(run);

        assertThat(ha.resets()).isZero();
        assertThat(files.evictions()).isZero();
        assertThat(files.conflictCopies()).isZero();
        assertThat(files.stragglers()).isEmpty();
        for (int id : survivors) {
            assertThat(timeline.states(id).stream()
                            .map(NodeTimelineState::members)
                            .dropWhile(members -> !members.equals(all)))
                    .as("the rings of node %d", id)
                    .containsExactly(all, survivors, all);
        }
        for (int id : survivors.subList(0, guests - 1)) {
            assertThat(ha.service("vm:" + (100 + id)).history())
                    .extracting(ModelService.Placement::nodeId)
                    .containsExactly(id);
        }
        long recentNanos = run.cluster().nowNanos() - STATUS_EVERY_NANOS - SECOND;
        for (SimulatedFileSystem machine : files.machines()) {
            assertThat(requireNonNull(machine.process())
                            .status()
                            .valuesOfOthers(REPORTED_AT)
                            .values())
                    .as("the status of the others on %s", machine.node())
                    .hasSize(size - 1)
                    .allMatch(value -> Long.parseLong(new String(value, US_ASCII)) >= recentNanos);
        }
    }

    private static void reportStatus(SimulatedFileSystem machine) {
        SimulatedCluster cluster = machine.node().cluster();
        SimulatedPmxcfsProcess process = machine.process();
        if (process != null) {
            byte[] sample = ("1234567890:".repeat(14) + '\0').getBytes(US_ASCII);
            for (int i = 0; i < SAMPLES; i++) {
                process.publish("rrd/pve2.3-vm/" + (100 * process.nodeId() + i), sample);
            }
            process.publish(REPORTED_AT, Long.toString(cluster.nowNanos()).getBytes(US_ASCII));
        }
        cluster.schedule(cluster.nowNanos() + STATUS_EVERY_NANOS, () -> reportStatus(machine));
    }
}
