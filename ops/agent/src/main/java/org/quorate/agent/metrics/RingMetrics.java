package org.quorate.agent.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;

/** Produces the metrics of the membership, the votes, the token and corosync's counters. */
final class RingMetrics {
    private static final String SRP = "stats.srp.";
    private static final String REJECTED = "stats.knet.rejected.";
    private static final Map<Metric, String> COUNTERS = Map.of(
            Metric.QUORATE_RINGS_FORMED_TOTAL, "operational_entered",
            Metric.QUORATE_CONSENSUS_TIMEOUTS_TOTAL, "consensus_timeouts",
            Metric.QUORATE_TOKENS_RECEIVED_TOTAL, "orf_token_rx",
            Metric.QUORATE_MESSAGES_SENT_TOTAL, "mcast_tx",
            Metric.QUORATE_MESSAGES_RECEIVED_TOTAL, "mcast_rx",
            Metric.QUORATE_RETRANSMISSIONS_TOTAL, "mcast_retx");
    private static final Map<Metric, String> MILLIS = Map.of(
            Metric.QUORATE_TOKEN_ROTATION_SECONDS, "mtt_rx_token",
            Metric.QUORATE_TOKEN_HOLD_SECONDS, "avg_token_workload");
    private static final List<String> STATES = List.of("operational", "gather", "commit", "recovery");
    private static final List<String> REASONS = List.of(
            "authentication", "clear_text", "not_knet", "not_configured", "unknown_node", "wrong_address", "refused");

    private RingMetrics() {}

    /** Returns a node's name from the node list, or its id if it is not listed. */
    static String name(NodeFacts node, long id) {
        return node.settings().node(id).map(Settings.Listed::name).orElse(Long.toString(id));
    }

    static void add(NodeFacts node, Samples samples) {
        Ring ring = node.ring();
        samples.add(Metric.QUORATE_ENGINE_UP, ring != null);
        if (ring == null) {
            return;
        }
        addMembership(node.nodeId(), ring, samples);
        addCounters(ring.counters(), samples);
        long token = ring.settings().number("totem.token");
        if (token > 0) {
            samples.addMillis(Metric.QUORATE_TOKEN_TIMEOUT_SECONDS, token);
        }
        // Report 0 for every reason. Quorate has keys only for reasons that have occurred, and increase() misses a
        // series that starts at 1.
        if (node.program(Program.ENGINE).filter(Program::isQuorate).isPresent()) {
            REASONS.forEach(reason -> samples.add(Metric.QUORATE_PACKETS_REJECTED_TOTAL, 0, reason));
        }
        samples.add(
                Metric.QUORATE_CLIENT_QUEUED_MESSAGES,
                ring.clients().stream().mapToLong(Ring.Client::queued).sum());
        if (node.tree() != null) {
            new TreeMap<>(ring.groups())
                    .forEach((group, nodes) -> samples.add(Metric.QUORATE_GROUP_MEMBERS, nodes.size(), group));
        }
    }

    private static void addMembership(long own, Ring ring, Samples samples) {
        samples.add(Metric.QUORATE_HAS_QUORUM, ring.quorate());
        samples.add(Metric.QUORATE_MEMBERS, ring.members().size());
        for (Settings.Listed peer : ring.settings().nodes()) {
            if (peer.id() != own) {
                samples.add(Metric.QUORATE_PEER_MEMBER, ring.members().contains(peer.id()), peer.name(), peer.id());
            }
        }
        Ring.Votes votes = ring.votes();
        if (votes != null) {
            samples.add(Metric.QUORATE_VOTES, votes.expected(), "expected");
            samples.add(Metric.QUORATE_VOTES, votes.total(), "present");
            samples.add(Metric.QUORATE_VOTES, votes.quorum(), "needed");
            if (ring.settings().hasDevice()) {
                samples.add(Metric.QUORATE_DEVICE_VOTING, votes.flags().contains("device_cast_vote"));
            }
        }
    }

    private static void addCounters(Map<String, Long> counters, Samples samples) {
        Function<String, Optional<Long>> srp = name -> Optional.ofNullable(counters.get(SRP + name));
        COUNTERS.forEach((metric, name) -> srp.apply(name).ifPresent(count -> samples.add(metric, count)));
        MILLIS.forEach((metric, name) -> srp.apply(name).ifPresent(millis -> samples.addMillis(metric, millis)));
        for (String state : STATES) {
            srp.apply(state + "_token_lost")
                    .ifPresent(count -> samples.add(Metric.QUORATE_TOKEN_LOSSES_TOTAL, count, state));
        }
        new TreeMap<>(counters).forEach((key, count) -> {
            if (key.startsWith(REJECTED)) {
                samples.add(Metric.QUORATE_PACKETS_REJECTED_TOTAL, count, key.substring(REJECTED.length()));
            }
        });
    }
}
