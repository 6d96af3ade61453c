package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.posix.net.InterfaceAddress;

/** Finds out what this node, or another one, knows about an address that is to become an HA resource. */
public record AddressReports(ManagedHost machine) implements HaHost.AddressExaminer {
    /** The route on which a node reports on the address in the parameter {@code address}. */
    public static final String PATH = "/cluster/ha/address";

    /** The route on which a node reports the {@link Owners} of that address. */
    public static final String OWNERS_PATH = "/cluster/ha/address-owners";

    private static final String ONLY_IN_SUBNET = "only-in-subnet";

    /**
     * Who has an address, according to one node.
     *
     * @param owners describes each machine that has it, which may be the node itself
     * @param probed the interfaces that are in its subnet, and on which the node has asked for it
     * @param others the node's other interfaces that have an address
     */
    public record Owners(List<String> owners, List<String> probed, List<String> others) {}

    @Override
    public Owners ownersOf(String node, IpAddress address) throws IOException {
        JsonNode json = node.equals(machine.name())
                ? probe(address)
                : new PeerApiClient(machine)
                        .ask(node, PeerApiClient.QUESTION_SECONDS, OWNERS_PATH, Map.of("address", address.toString()));
        return new Owners(texts(json, "owners"), texts(json, "probed"), texts(json, "others"));
    }

    private static List<String> texts(JsonNode json, String member) {
        return json.path(member).valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the answer of the route {@link #OWNERS_PATH}. */
    public JsonNode probe(IpAddress address) throws IOException {
        ObjectNode json = ApiJson.object();
        ArrayNode owners = json.putArray("owners");
        Set<String> probed = new TreeSet<>();
        List<InterfaceAddress> present = machine.interfaces();
        for (InterfaceAddress link : present) {
            boolean isInSubnet =
                    link.prefixLength() > 0 && new Subnet(link.address(), link.prefixLength()).contains(address);
            // A machine has every address in the subnets of its loopback interface.
            if (link.address().isSameAddress(address) || (isInSubnet && link.isLoopback())) {
                owners.add("node '" + machine.name() + "'");
            } else if (isInSubnet && isReserved(address, link.prefixLength())) {
                owners.add("the subnet of " + link.device() + " as a whole");
            } else if (isInSubnet && probed.add(link.device())) {
                machine.network()
                        .ownersOf(address, link)
                        .forEach(mac -> owners.add("the machine with the MAC address " + mac));
            }
        }
        probed.forEach(json.putArray("probed")::add);
        present.stream()
                .map(InterfaceAddress::device)
                .distinct()
                .filter(device -> !probed.contains(device))
                .forEach(json.putArray("others")::add);
        return json;
    }

    /** Returns whether this is the address of its network or the broadcast address, for which nobody answers a probe. */
    static boolean isReserved(IpAddress address, int prefixLength) {
        int hostBits = 8 * address.toBytes().length - prefixLength;
        int ones = new BigInteger(1, address.toBytes())
                .mod(BigInteger.TWO.pow(hostBits))
                .bitCount();
        return hostBits > 1 && (ones == 0 || (ones == hostBits && !address.isV6()));
    }

    @Override
    public boolean isOnlyInSubnet(String node, IpAddress address) throws IOException {
        JsonNode report = node.equals(machine.name())
                ? answer(address)
                : new PeerApiClient(machine)
                        .ask(node, PeerApiClient.QUESTION_SECONDS, PATH, Map.of("address", address.toString()));
        return report.path(ONLY_IN_SUBNET).asBoolean();
    }

    /** Returns the answer of the route {@link #PATH}. */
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
