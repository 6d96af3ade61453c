package org.quorate.agent.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RingFacts;

/** Produces the metrics of the membership, the votes, the token and corosync's counters. */
final class RingMetrics {
    private static final String SRP = "stats.srp.";
    private static final String REJECTED = "stats.knet.rejected.";
    private static final Map<PrometheusMetric, String> COUNTERS = Map.of(
            PrometheusMetric.QUORATE_RINGS_FORMED_TOTAL, "operational_entered",
            PrometheusMetric.QUORATE_CONSENSUS_TIMEOUTS_TOTAL, "consensus_timeouts",
            PrometheusMetric.QUORATE_TOKENS_RECEIVED_TOTAL, "orf_token_rx",
            PrometheusMetric.QUORATE_MESSAGES_SENT_TOTAL, "mcast_tx",
            PrometheusMetric.QUORATE_MESSAGES_RECEIVED_TOTAL, "mcast_rx",
            PrometheusMetric.QUORATE_RETRANSMISSIONS_TOTAL, "mcast_retx");
    private static final Map<PrometheusMetric, String> MILLIS = Map.of(
            PrometheusMetric.QUORATE_TOKEN_ROTATION_SECONDS, "mtt_rx_token",
            PrometheusMetric.QUORATE_TOKEN_HOLD_SECONDS, "avg_token_workload");
    private static final List<String> STATES = List.of("operational", "gather", "commit", "recovery");
    private static final List<String> REASONS = List.of(
            "authentication", "clear_text", "not_knet", "not_configured", "unknown_node", "wrong_address", "refused");

    private RingMetrics() {}

    /** Returns a node's name from the node list, or its id if it is not listed. */
    static String name(NodeFacts node, long id) {
        return node.settings()
                .node(id)
                .map(CorosyncSettings.ConfiguredNode::name)
                .orElse(Long.toString(id));
    }

    static void add(NodeFacts node, ScrapeSamples samples) {
        RingFacts ring = node.ring();
        samples.add(PrometheusMetric.QUORATE_ENGINE_UP, ring != null);
        if (ring == null) {
            return;
        }
        addMembership(node, ring, samples);
        addCounters(ring.counters(), samples);
        long token = ring.settings().number("totem.token");
        if (token > 0) {
            samples.addMillis(PrometheusMetric.QUORATE_TOKEN_TIMEOUT_SECONDS, token);
        }
        // Report 0 for every reason. Quorate has keys only for reasons that have occurred, and increase() misses a
        // series that starts at 1.
        if (node.program(ProcessFacts.ENGINE).filter(ProcessFacts::isQuorate).isPresent()) {
            REASONS.forEach(reason -> samples.add(PrometheusMetric.QUORATE_PACKETS_REJECTED_TOTAL, 0, reason));
        }
        samples.add(
                PrometheusMetric.QUORATE_CLIENT_QUEUED_MESSAGES,
                ring.clients().stream().mapToLong(RingFacts.Client::queued).sum());
        if (node.tree() != null) {
            new TreeMap<>(ring.groups())
                    .forEach(
                            (group, nodes) -> samples.add(PrometheusMetric.QUORATE_GROUP_MEMBERS, nodes.size(), group));
        }
    }

    private static void addMembership(NodeFacts node, RingFacts ring, ScrapeSamples samples) {
        samples.add(PrometheusMetric.QUORATE_HAS_QUORUM, ring.quorate());
        samples.add(PrometheusMetric.QUORATE_MEMBERS, ring.members().size());
        for (CorosyncSettings.ConfiguredNode peer : ring.settings().nodes()) {
            if (peer.id() != node.nodeId()) {
                boolean isMember = ring.members().contains(peer.id());
                samples.add(PrometheusMetric.QUORATE_PEER_MEMBER, isMember, peer.name(), peer.id());
                samples.add(
                        PrometheusMetric.QUORATE_PEER_OFF,
                        !isMember && node.marksOff(peer.name()),
                        peer.name(),
                        peer.id());
            }
        }
        RingFacts.Votes votes = ring.votes();
        if (votes != null) {
            samples.add(PrometheusMetric.QUORATE_VOTES, votes.expected(), "expected");
            samples.add(PrometheusMetric.QUORATE_VOTES, votes.total(), "present");
            samples.add(PrometheusMetric.QUORATE_VOTES, votes.quorum(), "needed");
            if (ring.settings().hasDevice()) {
                samples.add(
                        PrometheusMetric.QUORATE_DEVICE_VOTING, votes.flags().contains("device_cast_vote"));
            }
        }
    }

    private static void addCounters(Map<String, Long> counters, ScrapeSamples samples) {
        Function<String, Optional<Long>> srp = name -> Optional.ofNullable(counters.get(SRP + name));
        COUNTERS.forEach((metric, name) -> srp.apply(name).ifPresent(count -> samples.add(metric, count)));
        MILLIS.forEach((metric, name) -> srp.apply(name).ifPresent(millis -> samples.addMillis(metric, millis)));
        for (String state : STATES) {
            srp.apply(state + "_token_lost")
                    .ifPresent(count -> samples.add(PrometheusMetric.QUORATE_TOKEN_LOSSES_TOTAL, count, state));
        }
        new TreeMap<>(counters).forEach((key, count) -> {
            if (key.startsWith(REJECTED)) {
                samples.add(PrometheusMetric.QUORATE_PACKETS_REJECTED_TOTAL, count, key.substring(REJECTED.length()));
            }
        });
    }
}
