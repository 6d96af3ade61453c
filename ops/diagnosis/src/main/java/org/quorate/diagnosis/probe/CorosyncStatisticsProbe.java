package org.quorate.diagnosis.probe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.client.Cluster;
import org.quorate.config.cmap.CmapValue;
import org.quorate.diagnosis.fact.RingFacts;

/** Reads corosync's statistics about the ring, its stalls and its clients. */
final class CorosyncStatisticsProbe {
    /** The key prefix of the CPG clients. Only they can receive an unlimited number of messages. */
    private static final String CLIENTS = "stats.ipcs.service2.";

    private static final int WATCHING_MS = 300;

    record Counters(Map<String, Long> values, List<RingFacts.Stall> stalls) {
        static final Counters NONE = new Counters(Map.of(), List.of());
    }

    private CorosyncStatisticsProbe() {}

    static Counters counters(Cluster cluster) {
        Map<String, Long> values = new TreeMap<>();
        for (String prefix : List.of("stats.srp.", "stats.knet.rejected.")) {
            cluster.statistics().entries(prefix).forEach((key, value) -> values.put(key, value.asLong()));
        }
        SortedMap<String, CmapValue> missed = cluster.statistics().entries("stats.schedmiss.");
        List<RingFacts.Stall> stalls = new ArrayList<>();
        missed.forEach((key, value) -> {
            CmapValue delay = missed.get(key.replace(".timestamp", ".delay"));
            if (key.endsWith(".timestamp") && delay != null) {
                stalls.add(new RingFacts.Stall(value.asLong(), (long) Double.parseDouble(delay.text())));
            }
        });
        return new Counters(values, stalls);
    }

    /**
     * Returns the clients that have queued messages and read none during a short wait. A client that is merely behind
     * under load is not at fault.
     */
    static List<RingFacts.Client> stuckClients(Cluster cluster) throws InterruptedException {
        SortedMap<String, CmapValue> all = cluster.statistics().entries(CLIENTS);
        List<String> behind = all.entrySet().stream()
                .filter(entry ->
                        entry.getKey().endsWith(".queued") && entry.getValue().asLong() > 0)
                .map(entry -> entry.getKey().replace("queued", ""))
                .toList();
        ProbeDeadline.of(Duration.ofMillis(behind.isEmpty() ? 0 : WATCHING_MS)).elapse();
        List<RingFacts.Client> clients = new ArrayList<>();
        for (String prefix : behind) {
            CmapValue name = all.get(prefix + "procname");
            CmapValue queued = cluster.statistics().get(prefix + "queued").orElse(null);
            boolean hasRead =
                    !cluster.statistics().get(prefix + "sent").equals(Optional.ofNullable(all.get(prefix + "sent")));
            if (name != null && queued != null && !hasRead) {
                clients.add(new RingFacts.Client(Long.parseLong(prefix.split("\\.")[3]), name.text(), queued.asLong()));
            }
        }
        return clients;
    }
}
