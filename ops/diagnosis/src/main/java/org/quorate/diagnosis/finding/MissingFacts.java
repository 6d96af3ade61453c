package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnknownReason;

/** Tells a fact that is missing from one that says "nothing", so that it becomes neither a claim nor a command. */
public final class MissingFacts {
    /** The probes that can show why a daemon is down, or what a start or a stop of it would do. */
    private static final List<String> OF_DAEMONS = List.of(
            NodeFacts.CONF,
            NodeFacts.PROGRAMS,
            NodeFacts.UNITS,
            NodeFacts.SERVICES,
            NodeFacts.TREE,
            NodeFacts.DEVICE,
            NodeFacts.DISKS,
            NodeFacts.IDENTITY,
            NodeFacts.HA_FILES);

    /** The probes that can show why a link is down. */
    private static final List<String> OF_NETWORK = List.of(
            NodeFacts.RING,
            NodeFacts.CONF,
            NodeFacts.INTERFACES,
            NodeFacts.PINGS,
            NodeFacts.ROUTES,
            NodeFacts.FIREWALL,
            NodeFacts.QDISCS);

    private MissingFacts() {}

    /** @param parts keys of {@link NodeFacts#unknown} */
    public static boolean lacks(RespondingNode node, String... parts) {
        return Stream.of(parts).anyMatch(node.facts().unknown()::containsKey);
    }

    /** Returns whether corosync is known not to work on the node. One that has only not answered in time may be fine. */
    public static boolean isCorosyncDown(RespondingNode node) {
        return node.facts().ring() == null && !isLate(node, NodeFacts.RING);
    }

    /** Returns whether every cause of a dead link that lies on the node would have been found. */
    public static boolean isNetworkExamined(ClusterFacts cluster, long id) {
        return cluster.node(id)
                .filter(node -> OF_NETWORK.stream().noneMatch(part -> lacks(node, part)))
                .isPresent();
    }

    /** Returns the nodes that have not answered, or lack one of these parts. */
    public static List<Long> nodesWithout(ClusterFacts cluster, String... parts) {
        return cluster.answers().stream()
                .map(NodeQueryResult::id)
                .filter(id -> cluster.node(id).map(node -> lacks(node, parts)).orElse(true))
                .toList();
    }

    /** Returns whether a probe of the node has timed out. */
    public static boolean hasLateProbe(NodeFacts facts) {
        return facts.unknown().values().stream().anyMatch(UnknownReason::isLate);
    }

    /** Returns whether enough is known to act on the daemons of a node. A corosync that is known to hang cannot answer. */
    static boolean areDaemonsExamined(ClusterFacts cluster, RespondingNode node) {
        boolean hangs = node.facts().hasTimedOut(NodeFacts.RING)
                && !cluster.isIn(node.id())
                && cluster.mainRing()
                        .map(RingFacts::hasMajority)
                        .orElse(cluster.nodes().size() == 1);
        return OF_DAEMONS.stream().noneMatch(part -> lacks(node, part))
                && Stream.of(NodeFacts.HISTORY, NodeFacts.FILES_HISTORY, NodeFacts.INTERFACES, NodeFacts.ROUTES)
                        .noneMatch(part -> isLate(node, part))
                && (hangs || !isLate(node, NodeFacts.RING));
    }

    /** Returns the advice that replaces a fix for which the facts of these nodes are needed. */
    public static String advice(ClusterFacts cluster, List<Long> nodes) {
        return "The doctor could not examine all of "
                + TextFormatting.all(nodes.stream().map(cluster::title).toList())
                + ", so it suggests no fix. Run it again with a longer --timeout, or at the console there.";
    }

    static boolean isLate(RespondingNode node, String part) {
        UnknownReason reason = node.facts().unknown().get(part);
        return reason != null && reason.isLate();
    }
}
