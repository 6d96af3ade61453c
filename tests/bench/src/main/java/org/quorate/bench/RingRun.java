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
final class RingRun {
    private static final String GROUP = "bench";

    private final Trial trial;
    private final Cluster cluster;
    private final boolean hasDaemons;

    private RingRun(Trial trial, Cluster cluster) {
        this.trial = trial;
        this.cluster = cluster;
        this.hasDaemons = trial.contender().program().isDaemon();
    }

    static void measure(Trial trial) {
        try (Cluster cluster = trial.cluster(trial.settings())) {
            new RingRun(trial, cluster).measureRows();
        }
    }

    private void measureRows() {
        if (hasDaemons) {
            measureStart();
        }
        measureIdle("idle CPU a node, %");
        if (trial.options().rows().equals(List.of(Row.START))) {
            return;
        }
        Traffic traffic = new Traffic(join());
        traffic.warmUp(trial.options());
        measureRoundTrip(traffic, "round trip 64 B");
        if (trial.wants(Row.THROUGHPUT)) {
            trial.options().sizes().forEach(size -> measureThroughput(traffic, size));
        }
        // A JVM is still compiling seconds after its start, unlike a node that has run for months, so these rows are
        // measured again.
        measureIdle("later idle CPU a node, %");
        measureRoundTrip(traffic, "later round trip 64 B");
        if (hasDaemons && trial.wants(Row.MEMORY)) {
            trial.put("resident MiB a node", average(ClusterNode::residentMebibytes));
            trial.put("of it private MiB", average(ClusterNode::anonymousMebibytes));
        }
    }

    private void measureStart() {
        long started = System.currentTimeMillis();
        Duration fromLinks = cluster.form();
        if (trial.wants(Row.START)) {
            long formed = cluster.node(1).log().lastMembership().orElseThrow().formedMillis();
            trial.put("start to ring, ms", (double) (formed - started));
            trial.put("last node's links to ring, ms", (double) fromLinks.toMillis());
        }
    }

    /** Joins one client on each node to the group, and returns them with that of node 1 first. */
    private List<CpgClient> join() {
        int nodes = trial.options().nodes();
        int[] ids = IntStream.rangeClosed(1, nodes).toArray();
        return switch (trial.contender().program()) {
            case DAEMON, UNRECORDED_DAEMON ->
                trial.options().controlSocket() ? cluster.joinGroup(GROUP, ids) : cluster.joinGroupByLibcpg(GROUP, ids);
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
                                JGroupsApplication.class, "node" + node.id(), node.address(), sequencer))
                .stream()
                .sorted(Comparator.comparingInt(client -> client.node().id()))
                .toList();
    }

    private void measureIdle(String row) {
        if (!hasDaemons || !trial.wants(Row.IDLE)) {
            return;
        }
        double before = average(ClusterNode::cpuSeconds);
        long started = System.nanoTime();
        Deadline.in(Duration.ofMillis(trial.options().floodMillis())).elapse();
        double seconds = (System.nanoTime() - started) / 1e9;
        trial.put(row, (average(ClusterNode::cpuSeconds) - before) / seconds * 100);
    }

    private void measureRoundTrip(Traffic traffic, String row) {
        if (trial.wants(Row.ROUND_TRIP)) {
            CpgClient.RoundTrip times = traffic.ping(trial.options().pings());
            trial.put(row + " p50, µs", times.p50() / 1e3);
            trial.put(row + " p99, µs", times.p99() / 1e3);
        }
    }

    private void measureThroughput(Traffic traffic, int size) {
        double cpuBefore = hasDaemons ? average(ClusterNode::cpuSeconds) : 0;
        Traffic.Flood flood = traffic.flood(trial.options().floodMillis(), size);
        String name = Traffic.name(size);
        trial.put(name + " msg/s", flood.rate());
        trial.put(name + " MB/s", flood.bytes() / flood.seconds() / 1e6);
        if (hasDaemons) {
            double cpu = average(ClusterNode::cpuSeconds) - cpuBefore;
            trial.put(name + " CPU s a node and GB", cpu / (flood.bytes() / 1e9));
        }
    }

    private double average(ToDoubleFunction<ClusterNode> value) {
        return cluster.nodes().stream().mapToDouble(value).average().orElseThrow();
    }
}
