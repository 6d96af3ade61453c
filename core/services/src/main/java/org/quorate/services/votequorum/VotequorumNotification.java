package org.quorate.services.votequorum;

import java.util.List;

/**
 * Whether this node is quorate, and which nodes it knows.
 *
 * @param nodes all nodes, including dead ones, in corosync's unusual order; node 0 is the quorum device, if it is
 *     registered on this node
 */
public record VotequorumNotification(boolean quorate, List<Node> nodes) {
    public VotequorumNotification {
        nodes = List.copyOf(nodes);
    }

    /** One node and its membership state. */
    public record Node(int nodeId, NodeState state) {}
}
