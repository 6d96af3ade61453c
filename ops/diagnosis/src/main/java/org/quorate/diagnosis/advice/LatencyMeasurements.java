package org.quorate.diagnosis.advice;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/**
 * The measured delays that a cluster's timeouts must tolerate.
 *
 * @param roundTrip the longest round trip between two nodes, in microseconds; {@code null} if none could be measured
 * @param stall the longest time for which corosync was not scheduled, in ms; {@code null} if no stall is known
 * @param silent the nodes that have not reported their measurements
 * @param hasWatchdog whether any node runs a watchdog that resets it after too long without quorum
 */
public record LatencyMeasurements(
        @Nullable Peak roundTrip, @Nullable Peak stall, List<String> silent, boolean hasWatchdog) {
    /** How far back stalls count. It is a week because a weekly backup is the most common cause of stalls. */
    public static final Duration STALLS_WITHIN = Duration.ofDays(7);

    /** The highest measured value, and the node or link on which it was measured. */
    public record Peak(long amount, String where) {}

    public static LatencyMeasurements of(ClusterFacts cluster) {
        List<RespondingNode> nodes = cluster.nodes().isEmpty() ? List.of(cluster.own()) : cluster.nodes();
        return new LatencyMeasurements(
                highest(nodes.stream().flatMap(node -> roundTrips(node, cluster))),
                highest(nodes.stream().flatMap(LatencyMeasurements::stalls)),
                cluster.answers().stream()
                        .filter(nodeQueryResult -> nodeQueryResult.facts() == null)
                        .map(nodeQueryResult -> cluster.title(nodeQueryResult.id()))
                        .toList(),
                nodes.stream()
                        .anyMatch(node -> node.facts()
                                .unit("watchdog-mux")
                                .filter(SystemdUnitFacts::isActive)
                                .isPresent()));
    }

    /**
     * Returns a node's round-trip times from ICMP pings. Where ICMP is filtered, it uses knet's pings, which include
     * the processing time of both daemons.
     */
    private static Stream<Peak> roundTrips(RespondingNode node, ClusterFacts cluster) {
        BiFunction<Integer, Long, String> where =
                (link, to) -> "link " + link + " from " + node + " to " + cluster.title(to);
        return Stream.concat(
                node.facts().links().stream()
                        .filter(link -> link.connected()
                                && node.facts()
                                        .echo(link.node(), link.link())
                                        .filter(pingResult -> pingResult.answered() > 0)
                                        .isEmpty())
                        .map(link -> new Peak(link.latencyUs(), where.apply(link.link(), link.node()))),
                node.facts().echoes().stream()
                        .map(pingResult ->
                                new Peak(pingResult.medianUs(), where.apply(pingResult.link(), pingResult.node()))));
    }

    /** A disk that hangs needs a repair and not a longer timeout, so the stalls that it has caused are left out. */
    private static Stream<Peak> stalls(RespondingNode node) {
        Stream<Long> ofEngine = Stream.ofNullable(node.facts().ring())
                .flatMap(ring -> ring.stalls().stream())
                .filter(stall -> node.facts().takenMs() - stall.atMs() < STALLS_WITHIN.toMillis())
                .filter(stall -> !node.facts().hadHangingDisk(stall.atMs()))
                .map(RingFacts.Stall::lengthMs);
        return Stream.concat(
                        ofEngine,
                        node.facts().recent(LoggedEvent.Kind.STALLED, STALLS_WITHIN).stream()
                                .filter(stall -> !node.facts().hadHangingDisk(stall.atMs()))
                                .map(LoggedEvent::amount))
                .map(ms -> new Peak(ms, node.toString()));
    }

    /** Returns the highest peak, ignoring an amount of 0, which means that nothing was measured. */
    private static @Nullable Peak highest(Stream<Peak> all) {
        return all.filter(peak -> peak.amount() > 0)
                .max(Comparator.comparingLong(Peak::amount))
                .orElse(null);
    }
}
