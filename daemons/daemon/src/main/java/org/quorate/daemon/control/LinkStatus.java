package org.quorate.daemon.control;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The links from one node to all others, as corosync-cfgtool shows them with {@code -s} and {@code -n} (spec 50 §14).
 *
 * @param localNodeId the unsigned id of the node that was queried
 * @param transport {@code knet}, {@code udpu} or {@code udp}
 * @param nodes all configured nodes including the local one, in node id order
 */
public record LinkStatus(int localNodeId, String transport, List<Node> nodes) {
    public LinkStatus {
        nodes = List.copyOf(nodes);
    }

    /**
     * A node as the local node sees it.
     *
     * @param name the name from the node list, or {@code null} if it has none
     * @param reachable whether at least one link is connected
     * @param links the configured links, in ascending order
     */
    public record Node(
            int nodeId, @Nullable String name, boolean reachable, boolean remote, boolean external, List<Link> links) {
        public Node {
            links = List.copyOf(links);
        }
    }

    /**
     * One link to that node. For the local node, it describes the local end.
     *
     * @param number the link number, 0..7
     * @param enabled whether the link is configured and enabled
     * @param connected whether the peer answers heartbeats
     * @param mtu the payload size of a packet after path MTU discovery, in bytes
     * @param protocol {@code udp} or {@code sctp}; empty for the transports udp and udpu
     * @param localAddress the numeric address; empty if unknown
     * @param remoteAddress the numeric address; empty if unknown
     * @param latencyMicros the average round-trip time, or -1 if it has not been measured
     */
    public record Link(
            int number,
            boolean enabled,
            boolean connected,
            boolean dynamicallyConnected,
            int mtu,
            String protocol,
            String localAddress,
            String remoteAddress,
            long latencyMicros) {}
}
