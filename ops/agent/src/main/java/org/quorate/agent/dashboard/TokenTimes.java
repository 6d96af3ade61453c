package org.quorate.agent.dashboard;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Ring;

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
record TokenTimes(
        String node, long timeoutMs, long rotationMs, long longestWaitMs, long resent, long lost, List<Long> means) {
    private static final Duration DAY = Duration.ofDays(1);

    static TokenTimes of(Answer node) {
        NodeFacts told = node.facts();
        Ring ring = told == null ? null : told.ring();
        if (told == null || ring == null) {
            return new TokenTimes(node.name(), -1, -1, -1, -1, -1, List.of());
        }
        long longest = Stream.of(Event.Kind.TOKEN_LATE, Event.Kind.STALLED)
                .flatMap(kind -> told.recent(kind, DAY).stream())
                .mapToLong(Event::amount)
                .max()
                .orElse(0);
        return new TokenTimes(
                node.name(),
                ring.settings().number("totem.token"),
                ring.counters().getOrDefault("stats.srp.mtt_rx_token", -1L),
                longest,
                ring.counters().getOrDefault("stats.srp.mcast_retx", -1L),
                ring.counters().getOrDefault("stats.srp.operational_token_lost", -1L),
                told.recent(Event.Kind.TOKEN_TIMES, DAY).stream()
                        .map(Event::amount)
                        .toList());
    }
}
