package org.quorate.agent.dashboard;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Ring;

/**
 * How the token comes to one node. A number that is not known is -1.
 *
 * @param rotationMs mean of the last rotations
 * @param longestWaitMs for the token or for a processor, within a day; 0 if none was long enough to be noted
 * @param resent messages, since the engine's start
 * @param lost tokens, since then
 * @param means of ten minutes each within a day, in ms, the oldest first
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
