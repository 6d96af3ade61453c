package org.quorate.agent.dashboard;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RingFacts;

/**
 * The token statistics of one node. An unknown number is -1.
 *
 * @param rotationMs the mean time of the most recent rotations
 * @param longestWaitMs the longest wait for the token or for a CPU in the last day; 0 if none was long enough to be
 *     logged
 * @param resent the messages retransmitted since corosync started
 * @param lost the tokens lost since corosync started
 * @param means the mean rotation time for each ten minutes of the last day, in ms, oldest first
 */
record NodeTokenStatistics(
        String node, long timeoutMs, long rotationMs, long longestWaitMs, long resent, long lost, List<Long> means) {
    private static final Duration DAY = Duration.ofDays(1);

    static NodeTokenStatistics of(NodeQueryResult node) {
        NodeFacts told = node.facts();
        RingFacts ring = told == null ? null : told.ring();
        if (told == null || ring == null) {
            return new NodeTokenStatistics(node.name(), -1, -1, -1, -1, -1, List.of());
        }
        long longest = Stream.of(LoggedEvent.Kind.TOKEN_LATE, LoggedEvent.Kind.STALLED)
                .flatMap(kind -> told.recent(kind, DAY).stream())
                .mapToLong(LoggedEvent::amount)
                .max()
                .orElse(told.unknown().containsKey(NodeFacts.HISTORY) ? -1 : 0);
        return new NodeTokenStatistics(
                node.name(),
                ring.settings().number("totem.token"),
                ring.counters().getOrDefault("stats.srp.mtt_rx_token", -1L),
                longest,
                ring.counters().getOrDefault("stats.srp.mcast_retx", -1L),
                ring.counters().getOrDefault("stats.srp.operational_token_lost", -1L),
                told.recent(LoggedEvent.Kind.TOKEN_TIMES, DAY).stream()
                        .map(LoggedEvent::amount)
                        .toList());
    }
}
