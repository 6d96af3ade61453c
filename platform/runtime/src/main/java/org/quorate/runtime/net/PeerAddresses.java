package org.quorate.runtime.net;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.LinkParameters;
import org.quorate.config.Member;
import org.quorate.posix.net.UdpAddress;

/** Maps between the node ids and the addresses of the other members on one link and port. */
final class PeerAddresses {
    /** The highest knet node id. Larger ids, which udpu may derive from addresses, are kept in a hash map. */
    private static final int MAX_SMALL_ID = 65535;

    private final Map<Integer, UdpAddress> byGreatId = new HashMap<>();
    private @Nullable UdpAddress[] byHost = new UdpAddress[0];
    private final Map<IpAddress, Integer> hosts = new HashMap<>();

    /**
     * Collects the members that are reached on one port of the link.
     *
     * @param device the interface of their network
     */
    PeerAddresses(List<Member> members, int localNodeId, LinkParameters link, int port, LinkInterface device) {
        for (Member member : members) {
            IpAddress address = member.address(link.link()).map(device::scoped).orElse(null);
            if (member.nodeId() != localNodeId && address != null && link.portWith(member.nodeId()) == port) {
                put(member.nodeId(), new UdpAddress(address, port));
                hosts.put(address, member.nodeId());
            }
        }
    }

    private void put(int nodeId, UdpAddress address) {
        if (!isSmall(nodeId)) {
            byGreatId.put(nodeId, address);
            return;
        }
        if (nodeId >= byHost.length) {
            byHost = Arrays.copyOf(byHost, nodeId + 1);
        }
        byHost[nodeId] = address;
    }

    private static boolean isSmall(int nodeId) {
        return nodeId >= 0 && nodeId <= MAX_SMALL_ID;
    }

    /** Returns the address of a host, or {@code null} if it is not on this link. */
    @Nullable
    UdpAddress of(int hostId) {
        if (!isSmall(hostId)) {
            return byGreatId.get(hostId);
        }
        return hostId < byHost.length ? byHost[hostId] : null;
    }

    /** Returns the host with this address, or 0 if there is none. */
    int hostAt(IpAddress address) {
        return hosts.getOrDefault(address, 0);
    }
}
