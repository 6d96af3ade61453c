package org.quorate.clusterfs.status;

import java.util.List;

/**
 * The cluster as its configuration describes it (spec 60 §5.2).
 *
 * @param name the cluster name
 * @param version the version of the configuration, unsigned
 * @param nodes the nodes in the order of the configuration
 */
public record ClusterInformation(String name, long version, List<Node> nodes) {
    /** Copies the list. */
    public ClusterInformation {
        nodes = List.copyOf(nodes);
    }

    /**
     * A node in the configuration.
     *
     * @param nodeId unsigned, not 0
     * @param votes unsigned
     */
    public record Node(String name, int nodeId, int votes) {}
}
