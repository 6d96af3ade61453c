package org.quorate.simulation.invariant;

import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.simulation.SimulatedNode;
import org.quorate.totem.ConfigurationChange;

/**
 * One incarnation of a node, and the configuration that it is in. A restarted node is a different process, as in the
 * EVS paper.
 */
final class NodeIncarnation {
    private final SimulatedNode node;
    private final int incarnation;
    private int clusterVotes = -1;
    private @Nullable ConfigurationChange regular;
    private @Nullable ConfigurationChange transitional;

    NodeIncarnation(SimulatedNode node) {
        this.node = node;
        this.incarnation = node.incarnation();
    }

    int nodeId() {
        return node.nodeId();
    }

    int incarnation() {
        return incarnation;
    }

    SimulatedNode node() {
        return node;
    }

    /** Returns the configured votes of all nodes of the cluster. */
    int clusterVotes() {
        if (clusterVotes < 0) {
            clusterVotes = node.cluster().nodes().stream()
                    .mapToInt(SimulatedNode::configuredVotes)
                    .sum();
        }
        return clusterVotes;
    }

    /** Returns the last regular configuration, or {@code null} before the first. */
    @Nullable
    ConfigurationChange regular() {
        return regular;
    }

    /** Returns the current transitional configuration, or {@code null} outside of one. */
    @Nullable
    ConfigurationChange transitional() {
        return transitional;
    }

    /** Returns the ring id of the last regular configuration. */
    RingId ring() {
        ConfigurationChange configuration = regular;
        return configuration == null ? RingId.NONE : configuration.ringId();
    }

    void enter(ConfigurationChange change) {
        switch (change.kind()) {
            case TRANSITIONAL -> transitional = change;
            case REGULAR -> {
                regular = change;
                transitional = null;
            }
        }
    }

    @Override
    public String toString() {
        return "node " + Integer.toUnsignedString(nodeId())
                + (incarnation > 1 ? " (incarnation " + incarnation + ")" : "");
    }
}
