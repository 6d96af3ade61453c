package org.quorate.bench;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.quorate.bench.application.EmbeddedApplication;
import org.quorate.bench.application.JGroupsApplication;
import org.quorate.system.Cluster;
import org.quorate.system.ClusterNode;
import org.quorate.system.CpgClient;
import org.quorate.system.Deadline;

/** Measures one healthy ring from its start. Applications that embed a node have only the rows that need no daemon. */
final class RingBenchmark {
    private static final String GROUP = "bench";

    private final BenchRound benchRound;
    private final Cluster cluster;
    private final boolean hasDaemons;

    private RingBenchmark(BenchRound benchRound, Cluster cluster) {
        this.benchRound = benchRound;
        this.cluster = cluster;
        this.hasDaemons = benchRound.contender().program().isDaemon();
    }

    static void measure(BenchRound benchRound) {
        try (Cluster cluster = benchRound.cluster(benchRound.settings())) {
            new RingBenchmark(benchRound, cluster).measureRows();
        }
    }

    private void measureRows() {
        if (hasDaemons) {
            measureStart();
        }
        measureIdle("idle CPU a node, %");
        if (benchRound.options().rows().equals(List.of(BenchMeasurement.START))) {
            return;
        }
        BenchTrafficGenerator traffic = new BenchTrafficGenerator(join());
        traffic.warmUp(benchRound.options());
        measureRoundTrip(traffic, "round trip 64 B");
        if (benchRound.wants(BenchMeasurement.THROUGHPUT)) {
            benchRound.options().sizes().forEach(size -> measureThroughput(traffic, size));
        }
        // A JVM is still compiling seconds after its start, unlike a node that has run for months, so these rows are
        // measured again.
        measureIdle("later idle CPU a node, %");
        measureRoundTrip(traffic, "later round trip 64 B");
        if (hasDaemons && benchRound.wants(BenchMeasurement.MEMORY)) {
            benchRound.put("resident MiB a node", average(ClusterNode::residentMebibytes));
            benchRound.put("of it private MiB", average(ClusterNode::anonymousMebibytes));
        }
    }

    private void measureStart() {
        long started = System.currentTimeMillis();
        Duration fromLinks = cluster.form();
        if (benchRound.wants(BenchMeasurement.START)) {
            long formed = cluster.node(1).log().lastMembership().orElseThrow().formedMillis();
            benchRound.put("start to ring, ms", (double) (formed - started));
            benchRound.put("last node's links to ring, ms", (double) fromLinks.toMillis());
        }
    }

    /** Joins one client on each node to the group, and returns them with that of node 1 first. */
    private List<CpgClient> join() {
        int nodes = benchRound.contender().nodes();
        int[] ids = IntStream.rangeClosed(1, nodes).toArray();
        return switch (benchRound.contender().program()) {
            case DAEMON, BASELINE, UNRECORDED_DAEMON ->
                benchRound.options().controlSocket()
                        ? cluster.joinGroup(GROUP, ids)
                        : cluster.joinGroupByLibcpg(GROUP, ids);
            case EMBEDDED ->
                cluster.joinGroup(
                        GROUP,
                        ids,
                        node -> node.openApplication(
                                EmbeddedApplication.class, node.config().toString()));
            case JGROUPS ->
                joinJGroups(IntStream.of(ids).map(id -> nodes + 1 - id).toArray());
            case JGROUPS_SEQUENCER -> joinJGroups(ids);
        };
    }

    /**
     * Joins the JGroups applications.
     *
     * @param ids the node ids, with the sequencer first
     */
    private List<CpgClient> joinJGroups(int[] ids) {
        String sequencer = cluster.node(ids[0]).address();
        return cluster
                .joinGroup(
                        GROUP,
                        ids,
                        node -> node.openApplication(
                                JGroupsApplication.class,
                                "node" + node.id(),
                                node.address(),
                                sequencer,
                                benchRound.crypto().cipher))
                .stream()
                .sorted(Comparator.comparingInt(client -> client.node().id()))
                .toList();
    }

    private void measureIdle(String row) {
        if (!hasDaemons || !benchRound.wants(BenchMeasurement.IDLE)) {
            return;
        }
        double before = average(ClusterNode::cpuSeconds);
        long started = System.nanoTime();
        Deadline.in(Duration.ofMillis(benchRound.options().floodMillis())).elapse();
        double seconds = (System.nanoTime() - started) / 1e9;
        benchRound.put(row, (average(ClusterNode::cpuSeconds) - before) / seconds * 100);
    }

    private void measureRoundTrip(BenchTrafficGenerator traffic, String row) {
        if (benchRound.wants(BenchMeasurement.ROUND_TRIP)) {
            CpgClient.RoundTrip times = traffic.ping(benchRound.options().pings());
            benchRound.put(row + " p50, µs", times.p50() / 1e3);
            benchRound.put(row + " p99, µs", times.p99() / 1e3);
        }
    }

    private void measureThroughput(BenchTrafficGenerator traffic, int size) {
        double cpuBefore = hasDaemons ? average(ClusterNode::cpuSeconds) : 0;
        BenchTrafficGenerator.Flood flood = traffic.flood(benchRound.options().floodMillis(), size);
        String name = BenchTrafficGenerator.name(size);
        benchRound.put(name + " msg/s", flood.rate());
        benchRound.put(name + " MB/s", flood.bytes() / flood.seconds() / 1e6);
        if (hasDaemons) {
            double cpu = average(ClusterNode::cpuSeconds) - cpuBefore;
            benchRound.put(name + " CPU s a node and GB", cpu / (flood.bytes() / 1e9));
        }
    }

    private double average(ToDoubleFunction<ClusterNode> value) {
        return cluster.nodes().stream().mapToDouble(value).average().orElseThrow();
    }
}
