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
final class ClientLimitRun {
    private static final String GROUP = "bench";

    private ClientLimitRun() {}

    static void measure(Trial trial) {
        Options options = trial.options();
        Map<Integer, NativeCpgClient.Cost> costs = costs(trial);
        try (Cluster cluster = trial.cluster(trial.settings())) {
            cluster.form();
            Traffic traffic = new Traffic(cluster.joinGroupByLibcpg(
                    GROUP, IntStream.rangeClosed(1, options.nodes()).toArray()));
            traffic.warmUp(options);
            costs.forEach((size, cost) -> {
                String name = Traffic.name(size);
                double bound = bound(cost, options.nodes(), Runtime.getRuntime().availableProcessors());
                double reached = traffic.flood(options.floodMillis(), size).rate();
                trial.put(name + " sent a CPU second", 1e9 / cost.sendingNanos());
                trial.put(name + " taken a CPU second", 1e9 / cost.takingNanos());
                trial.put(name + " sent and taken a CPU second", 1e9 / (cost.sendingNanos() + cost.takingNanos()));
                trial.put(name + " bound of " + options.nodes() + " clients, msg/s", bound);
                trial.put(name + " reached, msg/s", reached);
                trial.put(name + " reached, % of the bound", 100 * reached / bound);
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
    private static Map<Integer, NativeCpgClient.Cost> costs(Trial trial) {
        long millis = trial.options().floodMillis();
        Map<Integer, NativeCpgClient.Cost> costs = new LinkedHashMap<>();
        try (Cluster cluster =
                Cluster.of("bench", trial.settings(), trial.contender().kinds().getFirst())) {
            cluster.form();
            try (NativeCpgClient client = cluster.node(1).openLibcpg(GROUP)) {
                client.join(GROUP);
                Deadline.seconds(20)
                        .await(
                                "the client to be a member",
                                () -> !client.members().isEmpty());
                for (int size : trial.options().sizes()) {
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
