package org.quorate.diagnosis.fact;

import java.util.List;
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

    /** Returns what the nodes know together. They have the same files, so one that can read them suffices. */
    public static HaUse of(ClusterFacts cluster) {
        List<RespondingNode> nodes = Stream.concat(Stream.of(cluster.own()), cluster.nodes().stream())
                .toList();
        if (nodes.stream().anyMatch(node -> of(node.facts()) == USED)) {
            return USED;
        }
        return nodes.stream().anyMatch(node -> of(node.facts()) == UNUSED || cluster.doesWithoutPmxcfs(node))
                ? UNUSED
                : UNKNOWN;
    }
}
