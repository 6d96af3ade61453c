package org.quorate.engine;

import java.util.List;

/**
 * The link status of another node, or of this one (spec 50 §14).
 *
 * @param reachable whether the node is reachable over at least one link
 * @param links the configured links, in ascending order
 */
public record PeerStatus(int nodeId, String name, boolean local, boolean reachable, List<Link> links) {
    public PeerStatus {
        links = List.copyOf(links);
    }

    /**
     * One link to the node.
     *
     * @param transport the protocol below knet, {@code udp} or {@code sctp}; empty without knet
     * @param localAddress the numeric address, or an empty string
     * @param mtu the payload size of a datagram, in bytes
     * @param latencyMicros the running average of the round-trip time in µs; 0 if none has been measured
     */
    public record Link(
            int link,
            String transport,
            String localAddress,
            String remoteAddress,
            int port,
            boolean enabled,
            boolean connected,
            int mtu,
            long latencyMicros) {}
}
