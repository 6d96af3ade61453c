package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.posix.net.InterfaceAddress;

/** Finds out whether this node, or another one, would lose a subnet if HA took an address away from it. */
public record AddressReports(ManagedHost machine) {
    /** The route on which a node reports on the address in the parameter {@code address}. */
    public static final String PATH = "/cluster/ha/address";

    private static final String ONLY_IN_SUBNET = "only-in-subnet";

    /** Returns whether the address is the only one that a node has in its subnet. */
    boolean isOnlyInSubnet(String node, IpAddress address) throws IOException {
        JsonNode report = node.equals(machine.name())
                ? answer(address)
                : new PeerApiClient(machine)
                        .ask(node, PeerApiClient.QUESTION_SECONDS, PATH, Map.of("address", address.toString()));
        return report.path(ONLY_IN_SUBNET).asBoolean();
    }

    /** Returns the answer of the route. */
    public JsonNode answer(IpAddress address) throws IOException {
        return ApiJson.object().put(ONLY_IN_SUBNET, isOnlyInSubnet(address, machine.interfaces()));
    }

    /** A /32 or /128 connects the node to no subnet, and is what HA itself leaves behind when a resource is removed. */
    static boolean isOnlyInSubnet(IpAddress address, List<InterfaceAddress> present) {
        List<IpAddress> inSubnet = present.stream()
                .map(each -> new Subnet(each.address(), each.prefixLength()))
                .filter(subnet -> !subnet.isOneAddress() && subnet.contains(address))
                .map(Subnet::address)
                .toList();
        return !inSubnet.isEmpty() && inSubnet.stream().allMatch(address::isSameAddress);
    }
}
