package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;
import org.quorate.management.host.ManagedHost;

/**
 * Finds two links whose addresses the operator has swapped. The link tests cannot, because Linux accepts a packet for
 * any of its addresses on any interface. Each link then sends on one network and receives on the other.
 */
record CrossedLinks(ManagedHost managedHost) {
    /** A link with the joining node's subnet on it, and the address of every member. */
    private record Link(String name, Subnet subnet, List<IpAddress> members) {
        boolean belongsOn(Link other) {
            return members.stream().noneMatch(subnet::contains)
                    && other.members.stream().allMatch(subnet::contains);
        }
    }

    /** Reports only a mutual mix-up, because a routed link also has its members outside the subnet. */
    void check(JsonNode plan, boolean isForced, JoinCheckReport table) throws IOException {
        List<Link> links = links(plan);
        while (!links.isEmpty()) {
            Link first = links.removeFirst();
            Link second = links.stream()
                    .filter(other -> first.belongsOn(other) && other.belongsOn(first))
                    .findFirst()
                    .orElse(null);
            if (second != null) {
                links.remove(second);
                report(first, second, isForced, table);
            }
        }
    }

    private static void report(Link first, Link second, boolean isForced, JoinCheckReport table) {
        String finding = "the cluster has " + first.name + " in " + second.subnet.masked() + " and " + second.name
                + " in " + first.subnet.masked() + ", so the loss of either network would break both links";
        if (isForced) {
            table.note("crossed links", finding, "");
        } else {
            table.fail(
                    "crossed links",
                    finding,
                    "swap the addresses of --" + first.name + " and --" + second.name
                            + ", or pass --force if this is intended");
        }
    }

    /** Omits a link with an unusable address, which other checks report. */
    private List<Link> links(JsonNode plan) throws IOException {
        // The plan lists a member's addresses in the order of the link numbers, but without those numbers.
        List<String> names = plan.path("links")
                .propertyStream()
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        List<Link> links = new ArrayList<>();
        for (String name : names) {
            List<IpAddress> members = plan.path("members")
                    .valueStream()
                    .map(member -> member.path("addresses"))
                    .filter(hosts -> hosts.size() == names.size())
                    .flatMap(hosts ->
                            managedHost.resolve(hosts.path(names.indexOf(name)).asText()).stream())
                    .toList();
            IpAddress own = managedHost
                    .resolve(plan.path("links").path(name).path("address").asText())
                    .orElse(null);
            if (own != null
                    && !members.isEmpty()
                    && members.size() == plan.path("members").size()) {
                managedHost
                        .interfaceWith(own)
                        .ifPresent(local -> links.add(new Link(name, new Subnet(own, local.prefixLength()), members)));
            }
        }
        return links;
    }
}
