package org.quorate.bench;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.quorate.system.Cluster;
import org.quorate.system.Deadline;
import org.quorate.system.NativeCpgClient;

/**
 * Measures the rate that the libcpg client could reach if the daemons cost nothing, and compares it with the rate in a
 * ring.
 */
final class ClientLimitBenchmark {
    private static final String GROUP = "bench";

    private ClientLimitBenchmark() {}

    static void measure(BenchRound benchRound) {
        BenchOptions options = benchRound.options();
        Map<Integer, NativeCpgClient.Cost> costs = costs(benchRound);
        try (Cluster cluster = benchRound.cluster(benchRound.settings())) {
            cluster.form();
            BenchTrafficGenerator traffic = new BenchTrafficGenerator(cluster.joinGroupByLibcpg(
                    GROUP,
                    IntStream.rangeClosed(1, benchRound.contender().nodes()).toArray()));
            traffic.warmUp(options);
            costs.forEach((size, cost) -> {
                String name = BenchTrafficGenerator.name(size);
                double bound = bound(
                        cost,
                        benchRound.contender().nodes(),
                        Runtime.getRuntime().availableProcessors());
                double reached = traffic.flood(options.floodMillis(), size).rate();
                benchRound.put(name + " sent a CPU second", 1e9 / cost.sendingNanos());
                benchRound.put(name + " taken a CPU second", 1e9 / cost.takingNanos());
                benchRound.put(name + " sent and taken a CPU second", 1e9 / (cost.sendingNanos() + cost.takingNanos()));
                benchRound.put(name + " bound of " + benchRound.contender().nodes() + " clients, msg/s", bound);
                benchRound.put(name + " reached, msg/s", reached);
                benchRound.put(name + " reached, % of the bound", 100 * reached / bound);
            });
        }
    }

    /**
     * Returns the upper bound in messages per second. One client sends, all clients receive, and the sender does both
     * in one thread.
     */
    static double bound(NativeCpgClient.Cost cost, int clients, int processors) {
        double ofSender = 1e9 / (cost.sendingNanos() + cost.takingNanos());
        double ofMachine = processors * 1e9 / (cost.sendingNanos() + clients * cost.takingNanos());
        return Math.min(ofSender, ofMachine);
    }

    /** Measures the client's CPU time for each message size, on a ring of only the sender's node. */
    private static Map<Integer, NativeCpgClient.Cost> costs(BenchRound benchRound) {
        long millis = benchRound.options().floodMillis();
        Map<Integer, NativeCpgClient.Cost> costs = new LinkedHashMap<>();
        try (Cluster cluster = Cluster.of(
                "bench", benchRound.settings(), benchRound.contender().kinds().getFirst())) {
            cluster.quorateNodes().forEach(node -> node.use(benchRound.build()));
            cluster.form();
            try (NativeCpgClient client = cluster.node(1).openLibcpg(GROUP)) {
                client.join(GROUP);
                Deadline.seconds(20)
                        .await(
                                "the client to be a member",
                                () -> !client.members().isEmpty());
                for (int size : benchRound.options().sizes()) {
                    client.expect(size);
                    // The first run warms up the JVM.
                    client.cost(millis, size);
                    costs.put(size, client.cost(millis, size));
                }
                // This call fails if a message was corrupted.
                client.account();
            }
        }
        return costs;
    }
}
