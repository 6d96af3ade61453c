package org.quorate.knet;

import java.util.List;

/**
 * The status of one host, as the tools show it (spec 10 §12.9).
 *
 * @param reachable whether data can be sent to the host; always true for this node
 * @param links the configured links, in ascending order of link number
 */
public record HostStatus(int nodeId, boolean reachable, List<LinkStatus> links) {
    public HostStatus {
        links = List.copyOf(links);
    }
}
