package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.NetworkFacts.Route;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;

/** Reports a link address for which a second machine answers. */
public final class DuplicateAddressCheck extends HealthCheck {
    public DuplicateAddressCheck() {
        super("QR-LINK-014", DoctorCheckStage.NETWORK, "Another machine has a node's address", """
                Each node asks with ARP or NDP who has the addresses of the node list, including its own. A machine that
                is not the address's node has answered. The other nodes send to whichever answered last, so the link can
                work for hours and then fail. Look the MAC address up in the switch, or in the configurations of the
                guests.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<LinkPath> all = LinkPath.all(exam);
        Map<String, List<LinkPath>> byAddress = all.stream()
                .collect(Collectors.groupingBy(
                        path -> path.to() + "/" + path.link(), LinkedHashMap::new, Collectors.toList()));
        // No path leads to a node that alone has answered.
        all.forEach(path -> byAddress.putIfAbsent(path.from().id() + "/" + path.link(), List.of()));
        byAddress.forEach((key, toIt) -> {
            long node = Long.parseLong(key.substring(0, key.indexOf('/')));
            int link = Integer.parseInt(key.substring(key.indexOf('/') + 1));
            List<LinkPath> fromIt = all.stream()
                    .filter(path -> path.from().id() == node && path.link() == link)
                    .toList();
            if (fromIt.isEmpty()
                    || NetworkFacts.of(fromIt.getFirst().from().facts()).macs().isEmpty()) {
                examineFromOutside(exam, toIt);
            } else {
                examineWithOwner(exam, fromIt.getFirst(), toIt);
            }
            toIt.stream().filter(DuplicateAddressCheck::endsAtSender).forEach(path -> reportLocal(exam, path));
        });
    }

    private static void examineWithOwner(DoctorCheckContext exam, LinkPath own, List<LinkPath> toIt) {
        String address = own.source();
        List<String> strangers = Stream.concat(
                        Stream.of(own),
                        toIt.stream().filter(path -> path.destination().equals(address) && path.isOnLink()))
                .flatMap(path -> path.network().ownersOf(address).stream().filter(mac -> !isProxy(exam, path, mac)))
                .filter(mac -> !own.network().macs().contains(mac))
                .filter(mac -> toIt.stream()
                        .noneMatch(path ->
                                endsAtSender(path) && path.network().macs().contains(mac)))
                .distinct()
                .toList();
        if (strangers.isEmpty()) {
            return;
        }
        String ownMac = own.network().device(own.adapter()).map(Device::mac).orElse("");
        FindingBuilder finding = LinkCause.report(
                        exam,
                        own.from(),
                        own.link(),
                        "duplicate IP address: " + describe(exam, strangers) + " also has " + address
                                + ", the address of " + own.from() + " on link " + own.link())
                .because(TextFormatting.all(strangers) + " answered an " + own.arp() + " request for it; "
                        + own.from().name() + " has " + ownMac + " on " + own.adapter());
        finding.because(LinkCause.evidence(
                toIt.stream()
                        .filter(path -> path.route()
                                .filter(route -> strangers.contains(route.neighbourMac()))
                                .isPresent())
                        .toList(),
                path -> path.from().name() + " now sends its packets to the wrong machine"));
        advise(finding, own.from().id(), strangers.getFirst());
    }

    /** Two interfaces of one node may both answer, so two answers count only if the link is faulty and they are for no other address. */
    private static void examineFromOutside(DoctorCheckContext exam, List<LinkPath> toIt) {
        for (LinkPath path : toIt) {
            List<String> macs = path.owners().stream()
                    .filter(mac -> !isProxy(exam, path, mac))
                    .toList();
            boolean isOneMachine = LinkPath.of(exam, path.from()).stream()
                    .anyMatch(other -> other.to() == path.to()
                            && other.link() != path.link()
                            && other.owners().containsAll(macs));
            if (macs.size() > 1 && !isOneMachine && (path.isBroken() || PacketLossCheck.isLossy(path))) {
                FindingBuilder finding = LinkCause.start(
                                exam,
                                path.to(),
                                toIt,
                                "duplicate IP address: " + macs.size() + " machines have " + path.destination()
                                        + ", the address of " + exam.cluster().title(path.to()) + " on link "
                                        + path.link())
                        .because(TextFormatting.all(macs) + " answered an " + path.arp() + " request of "
                                + path.from().name())
                        .explains(AffectedComponent.link(path.to(), path.link()));
                finding.suggestFix(
                        "Find out which of these MAC addresses is not the node's, and give that machine another address.");
                return;
            }
        }
    }

    /** A cloud network or a router with proxy ARP answers for every address. That is no fault while the link works. */
    private static boolean isProxy(DoctorCheckContext exam, LinkPath seen, String mac) {
        List<LinkPath> paths = LinkPath.of(exam, seen.from(), seen.link());
        boolean answersForAll = paths.stream().allMatch(path -> path.owners().contains(mac))
                && (paths.size() > 1
                        || seen.network().ownersOf(seen.source()).contains(mac)
                        || seen.owners().size() == 1);
        return answersForAll
                && (paths.stream().noneMatch(LinkPath::isBroken)
                        || paths.stream()
                                .allMatch(path -> path.owners().size() == 1 && (paths.size() > 1 || path.pingWorks())));
    }

    private static boolean endsAtSender(LinkPath path) {
        return path.isBroken()
                && !path.destination().equals(path.source())
                && !path.destination().matches("127\\..*|::1")
                && path.route()
                        .filter(route -> route.type().equals(Route.LOCAL))
                        .isPresent();
    }

    private static void reportLocal(DoctorCheckContext exam, LinkPath path) {
        String address = path.destination();
        FindingBuilder finding = LinkCause.report(
                        exam,
                        path.from(),
                        List.of(path),
                        "duplicate IP address: " + path.from() + " also has " + address + ", the address of "
                                + exam.cluster().title(path.to()) + " on link " + path.link())
                .because("its packets for that address never leave the machine")
                .explains(AffectedComponent.link(path.to(), path.link()));
        finding.suggestFix(
                "Remove the address there, also from the persistent network configuration.",
                FixSteps.all(path.from().facts().adapters().stream()
                                .filter(each -> each.addresses().containsKey(address))
                                .map(each -> change("ip address del "
                                                + LinkCause.address(address
                                                        + '/'
                                                        + each.addresses().get(address)) + " dev "
                                                + TextFormatting.quoted(each.name()))
                                        .on(path.from().id())))
                        .losing("the connections that use this address on "
                                + path.from().name()));
    }

    private static String describe(DoctorCheckContext exam, List<String> macs) {
        return exam.nodes().stream()
                .filter(node -> NetworkFacts.of(node.facts()).macs().contains(macs.getFirst()))
                .findFirst()
                .map(RespondingNode::toString)
                .orElse("the machine with the MAC address " + macs.getFirst());
    }

    private static void advise(FindingBuilder finding, long node, String mac) {
        finding.suggestFix(
                "Give that machine another address, or disconnect it. The switch knows its port."
                        + " This command shows whether it is a guest of this cluster, or behind a bridge of the node.",
                read("{ grep -ris " + LinkCause.address(mac) + " /etc/pve/nodes; bridge fdb show | grep "
                                + LinkCause.address(mac) + "; true; }")
                        .on(node));
    }
}
