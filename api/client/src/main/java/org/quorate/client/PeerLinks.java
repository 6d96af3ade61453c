package org.quorate.client;

import java.util.List;

/**
 * The state of the links from the local node to another node.
 *
 * @param nodeId the ID of the other node, unsigned
 * @param reachable whether any link to it is up; always true for the local node
 * @param links the configured links
 */
public record PeerLinks(int nodeId, boolean reachable, List<Link> links) {
    /** Copies the list. */
    public PeerLinks {
        links = List.copyOf(links);
    }

    /**
     * The state of one link.
     *
     * @param number the link number, 0 to 7
     * @param enabled whether the link is in use
     * @param connected whether the peer responds on it
     * @param mtu the discovered MTU, in bytes
     * @param source the local address
     * @param destination the peer's address
     */
    public record Link(int number, boolean enabled, boolean connected, int mtu, String source, String destination) {}
}
