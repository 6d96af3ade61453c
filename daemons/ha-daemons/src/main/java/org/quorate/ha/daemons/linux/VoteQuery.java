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
            List<Integer> members = cluster.quorum().nodes();
            VoteInfo reported = cluster.votes().local();
            if (!members.equals(cluster.quorum().nodes())) {
                throw new HaException("the membership is changing");
            }
            return judge(corosyncConf, () -> inForce(cluster), members, reported);
        } catch (ClusterException e) {
            throw new HaException("corosync did not answer - " + e.getMessage(), e);
        }
    }

    /**
     * Prefers the cluster's file, because a node's own copy may have been edited to regain quorum. A mistake in that file
     * reaches all nodes at once and must not reset them, so the configuration in force then decides.
     */
    static VoteStatus judge(
            Optional<String> corosyncConf,
            Supplier<ConfiguredVotes> inForce,
            List<Integer> members,
            VoteInfo reported) {
        Optional<VoteStatus> byFile;
        try {
            byFile = corosyncConf
                    .map(ConfiguredVotes::parse)
                    .filter(file -> file.listsAll(members))
                    .map(file -> file.judge(members, reported));
        } catch (HaException invalid) {
            byFile = Optional.empty();
        }
        return byFile.orElseGet(() -> inForce.get().judge(members, reported));
    }

    private static ConfiguredVotes inForce(Cluster cluster) {
        Map<String, String> keys = new HashMap<>();
        for (String prefix : List.of("nodelist.", "quorum.")) {
            cluster.configuration().entries(prefix).forEach((key, value) -> keys.put(key, value.text()));
        }
        return new ConfiguredVotes(keys);
    }
}
