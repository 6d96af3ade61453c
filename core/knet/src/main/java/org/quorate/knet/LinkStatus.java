package org.quorate.knet;

import org.quorate.base.IpAddress;

/**
 * The status of one link to one host, as the tools show it (spec 10 §12.9).
 *
 * @param nodeId the host at the other end; this node for the loopback link
 * @param link 0..7
 * @param mtu the payload bytes per packet, as found by path MTU discovery
 */
public record LinkStatus(
        int nodeId,
        int link,
        boolean loopback,
        IpAddress source,
        IpAddress destination,
        int port,
        boolean enabled,
        boolean connected,
        int mtu) {
    /** Returns the digit that {@code corosync-cfgtool -s} shows for another node: enabled (1) plus connected (2). */
    public int flags() {
        return (enabled ? 1 : 0) | (connected ? 2 : 0);
    }
}
