package org.quorate.ha.daemons.linux;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.VoteInfo;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.VoteStatus;

/** Asks the cluster daemon for the votes of this partition. */
final class VoteQuery {
    private VoteQuery() {}

    /**
     * Runs the query on a connection of its own, so that no answer is older than the call.
     *
     * @param corosyncConf the cluster's copy of the file; a cluster that pvecm does not manage has none, and is judged by
     *     the daemon's configuration
     */
    static VoteStatus run(Supplier<Cluster> connector, Optional<String> corosyncConf) {
        try (Cluster cluster = connector.get()) {
            ConfiguredVotes configured =
                    corosyncConf.map(ConfiguredVotes::parse).orElseGet(() -> inForce(cluster));
            List<Integer> members = cluster.quorum().nodes();
            VoteInfo reported = cluster.votes().local();
            if (!members.equals(cluster.quorum().nodes())) {
                throw new HaException("the membership is changing");
            }
            return configured.judge(members, reported);
        } catch (ClusterException e) {
            throw new HaException("corosync did not answer - " + e.getMessage(), e);
        }
    }

    private static ConfiguredVotes inForce(Cluster cluster) {
        Map<String, String> keys = new HashMap<>();
        for (String prefix : List.of("nodelist.", "quorum.")) {
            cluster.configuration().entries(prefix).forEach((key, value) -> keys.put(key, value.text()));
        }
        return new ConfiguredVotes(keys);
    }
}
