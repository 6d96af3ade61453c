package org.quorate.diagnosis.fact;

import java.util.stream.Stream;

/** Whether HA services are configured. Facts without an HA state do not show by themselves that there are none. */
public enum HaUse {
    USED,
    UNUSED,
    UNKNOWN;

    /** Returns what one node knows. */
    public static HaUse of(NodeFacts node) {
        HaClusterState state = node.haState().orElse(null);
        if (state != null) {
            return state.serviceCount() == 0 && !state.problems().isEmpty() ? UNKNOWN : USED;
        }
        if (node.unknown().containsKey(NodeFacts.TREE) || node.unknown().containsKey(NodeFacts.HA_FILES)) {
            return UNKNOWN;
        }
        PmxcfsFacts tree = node.tree();
        return tree == null || node.isTreeWritable() || tree.state() == PmxcfsFacts.State.READ_ONLY ? UNUSED : UNKNOWN;
    }

    /** Returns what the nodes know together. Another node can rule HA out only if it has the current files. */
    public static HaUse of(ClusterFacts cluster) {
        RespondingNode own = cluster.own();
        if (Stream.concat(Stream.of(own), cluster.nodes().stream()).anyMatch(node -> of(node.facts()) == USED)) {
            return USED;
        }
        boolean isRuledOut = of(own.facts()) == UNUSED
                || cluster.doesWithoutPmxcfs(own)
                || cluster.proven().nodes().stream()
                        .map(RespondingNode::facts)
                        .anyMatch(node -> hasCurrentFiles(node) && of(node) == UNUSED);
        return isRuledOut ? UNUSED : UNKNOWN;
    }

    private static boolean hasCurrentFiles(NodeFacts node) {
        PmxcfsFacts tree = node.tree();
        return tree != null && node.isTreeWritable() && !tree.isLocal();
    }
}
