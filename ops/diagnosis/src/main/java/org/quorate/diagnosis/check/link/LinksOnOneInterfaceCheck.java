package org.quorate.diagnosis.check.link;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.base.Subnet;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.NetworkFacts.Route;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node whose links are not redundant, because they all depend on one interface. */
public final class LinksOnOneInterfaceCheck extends HealthCheck {
    public LinksOnOneInterfaceCheck() {
        super("QR-LINK-021", DoctorCheckStage.RISK, "All links of a node use the same interface", """
                The node has several links, but their packets all leave through the same interface, so that one cable
                takes them all down. The addresses are on one interface, or on VLANs or bridges over the same port, or
                they are in one subnet, for which the kernel uses only one route.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            Map<Long, List<LinkPath>> byPeer = LinkPath.of(exam, node).stream()
                    .collect(Collectors.groupingBy(LinkPath::to, TreeMap::new, Collectors.toList()));
            byPeer.values().stream()
                    .filter(paths -> paths.size() > 1 && paths.stream().noneMatch(LinkPath::isBroken))
                    .filter(paths -> !ports(paths.getFirst()).isEmpty()
                            && paths.stream()
                                            .map(LinksOnOneInterfaceCheck::ports)
                                            .distinct()
                                            .count()
                                    == 1)
                    .findFirst()
                    .ifPresent(paths -> report(exam, node, paths));
        }
    }

    private static String device(LinkPath path) {
        return path.route().map(Route::device).orElse(path.adapter());
    }

    /** Returns the lowest devices through which the packets really leave. */
    private static List<String> ports(LinkPath path) {
        List<Device> stack = path.network().stack(device(path));
        if (stack.isEmpty()) {
            return List.of("", "lo").contains(device(path)) ? List.of() : List.of(device(path));
        }
        return stack.stream()
                .filter(each -> each.lower().isEmpty() && !each.isLoopback())
                .map(Device::name)
                .sorted()
                .toList();
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, List<LinkPath> paths) {
        List<String> ports = ports(paths.getFirst());
        boolean isOneSubnet = paths.stream()
                .allMatch(path -> paths.getFirst()
                        .subnet()
                        .filter(subnet -> subnet.contains(path.source()))
                        .isPresent());
        paths.forEach(path -> exam.dependency(path.component(Part.PATH), Part.LINK_REDUNDANCY.of(node.id())));
        exam.report(
                        Severity.WARNING,
                        node.id(),
                        "links "
                                + TextFormatting.all(
                                        paths.stream().map(LinkPath::link).toList()) + " of " + node
                                + " use the same interface, "
                                + (ports.size() == 1 ? ports.getFirst() : "with the ports " + TextFormatting.all(ports))
                                + ", so they fail together")
                .about(Part.LINK_REDUNDANCY.of(node.id()))
                .because(paths.stream()
                        .map(path -> "link " + path.link() + " has "
                                + path.subnet().map(Subnet::toString).orElse(path.source()) + " on " + path.adapter()
                                + (device(path).equals(path.adapter())
                                        ? ""
                                        : ", but its packets leave through " + device(path)))
                        .toList())
                .suggestFix(
                        isOneSubnet
                                ? "Give each link a subnet and an interface of its own."
                                : "Move one link to an interface of its own, if possible on another switch.");
    }
}
