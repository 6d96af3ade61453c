package org.quorate.diagnosis.advice;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Unit;

/**
 * The measured delays that a cluster's timeouts must tolerate.
 *
 * @param roundTrip the longest round trip between two nodes, in microseconds; {@code null} if none could be measured
 * @param stall the longest time for which corosync was not scheduled, in ms; {@code null} if no stall is known
 * @param silent the nodes that have not reported their measurements
 * @param hasWatchdog whether any node runs a watchdog that resets it after too long without quorum
 */
public record Measurements(
        @Nullable Peak roundTrip, @Nullable Peak stall, List<String> silent, boolean hasWatchdog) {
    /** How far back stalls count. It is a week because a weekly backup is the most common cause of stalls. */
    public static final Duration STALLS_WITHIN = Duration.ofDays(7);

    /** The highest measured value, and the node or link on which it was measured. */
    public record Peak(long amount, String where) {}

    public static Measurements of(ClusterFacts cluster) {
        List<Node> nodes = cluster.nodes().isEmpty() ? List.of(cluster.own()) : cluster.nodes();
        return new Measurements(
                highest(nodes.stream().flatMap(node -> roundTrips(node, cluster))),
                highest(nodes.stream().flatMap(Measurements::stalls)),
                cluster.answers().stream()
                        .filter(answer -> answer.facts() == null)
                        .map(answer -> cluster.title(answer.id()))
                        .toList(),
                nodes.stream()
                        .anyMatch(node -> node.facts()
                                .unit("watchdog-mux")
                                .filter(Unit::isActive)
                                .isPresent()));
    }

    /**
     * Returns a node's round-trip times from ICMP pings. Where ICMP is filtered, it uses knet's pings, which include
     * the processing time of both daemons.
     */
    private static Stream<Peak> roundTrips(Node node, ClusterFacts cluster) {
        BiFunction<Integer, Long, String> where =
                (link, to) -> "link " + link + " from " + node + " to " + cluster.title(to);
        return Stream.concat(
                node.facts().links().stream()
                        .filter(link -> link.connected()
                                && node.facts()
                                        .echo(link.node(), link.link())
                                        .filter(echo -> echo.answered() > 0)
                                        .isEmpty())
                        .map(link -> new Peak(link.latencyUs(), where.apply(link.link(), link.node()))),
                node.facts().echoes().stream()
                        .map(echo -> new Peak(echo.medianUs(), where.apply(echo.link(), echo.node()))));
    }

    private static Stream<Peak> stalls(Node node) {
        Stream<Long> ofEngine = Stream.ofNullable(node.facts().ring())
                .flatMap(ring -> ring.stalls().stream())
                .filter(stall -> node.facts().takenMs() - stall.atMs() < STALLS_WITHIN.toMillis())
                .map(Ring.Stall::lengthMs);
        return Stream.concat(
                        ofEngine,
                        node.facts().recent(Event.Kind.STALLED, STALLS_WITHIN).stream()
                                .map(Event::amount))
                .map(ms -> new Peak(ms, node.toString()));
    }

    /** Returns the highest peak, ignoring an amount of 0, which means that nothing was measured. */
    private static @Nullable Peak highest(Stream<Peak> all) {
        return all.filter(peak -> peak.amount() > 0)
                .max(Comparator.comparingLong(Peak::amount))
                .orElse(null);
    }
}
