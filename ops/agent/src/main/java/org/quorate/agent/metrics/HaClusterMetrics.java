package org.quorate.agent.metrics;

import java.time.Duration;
import java.util.TreeMap;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RingFacts;

/**
 * Produces the metrics that ha_cluster_exporter derives from the output of corosync-quorumtool and corosync-cfgtool.
 */
final class HaClusterMetrics {
    private static final String COLLECTOR = "corosync";

    private HaClusterMetrics() {}

    static void add(NodeFacts node, Duration took, ScrapeSamples samples) {
        RingFacts ring = node.ring();
        RingFacts.Votes votes = ring == null ? null : ring.votes();
        samples.add(PrometheusMetric.HA_CLUSTER_SCRAPE_SUCCESS, votes != null, COLLECTOR);
        samples.addMicros(PrometheusMetric.HA_CLUSTER_SCRAPE_DURATION_SECONDS, took.toNanos() / 1000, COLLECTOR);
        if (ring == null || votes == null) {
            return;
        }
        samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_QUORATE, ring.quorate());
        samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_QUORUM_VOTES, votes.expected(), "expected_votes");
        samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_QUORUM_VOTES, votes.expected(), "highest_expected");
        samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_QUORUM_VOTES, votes.quorum(), "quorum");
        samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_QUORUM_VOTES, votes.total(), "total_votes");
        new TreeMap<>(votes.ofMembers())
                .forEach((id, count) -> samples.add(
                        PrometheusMetric.HA_CLUSTER_COROSYNC_MEMBER_VOTES,
                        count,
                        id == node.nodeId(),
                        RingMetrics.name(node, id),
                        id));
        if (votes.flags().contains("device_registered")) {
            long cast = votes.flags().contains("device_cast_vote") ? votes.ofDevice() : 0;
            samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_MEMBER_VOTES, cast, false, "Qdevice", 0);
        }
        // The exporter looks for the word FAULTY, which is never printed for a knet link.
        samples.add(PrometheusMetric.HA_CLUSTER_COROSYNC_RING_ERRORS, 0);
    }
}
