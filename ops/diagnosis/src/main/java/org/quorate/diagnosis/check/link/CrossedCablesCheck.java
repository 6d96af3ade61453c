package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.NetworkFacts.Flow;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkFault;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.Observation;

/** Reports swapped cables, and an interface that is in the network of another link. */
public final class CrossedCablesCheck extends HealthCheck {
    public CrossedCablesCheck() {
        super("QR-LINK-019", DoctorCheckStage.NETWORK, "A link is connected to the wrong network", """
                The packets of a link arrive on another interface than the one that has its address, or another node
                answers for a link's address with the interface of a different link. Cables or the VLANs of switch ports
                are swapped, or interfaces have swapped names. Linux accepts such packets unless rp_filter or arp_ignore
                is strict, so the links may work, but not over the networks that were planned.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<LinkFault.FaultyPath> crossed = new ArrayList<>();
        Set<AffectedComponent> certain = new HashSet<>();
        for (LinkPath path : LinkPath.all(exam)) {
            wrongArrival(exam, path)
                    .or(() -> wrongAnswer(exam, path))
                    .ifPresent(evidence -> crossed.add(path.fault(evidence)));
            if (wrongAnswer(exam, path).isPresent()) {
                certain.add(path.component(Part.PATH));
            }
        }
        exam.reportTogether(
                crossed,
                path -> certain.contains(path.component(Part.PATH))
                        ? Observation.cause(path.component(Part.PATH))
                        : Observation.inference(path.component(Part.PATH)),
                paths -> LinkFault.group(exam, paths).stream()
                        .collect(Collectors.groupingBy(LinkFault::node, TreeMap::new, Collectors.toList()))
                        .forEach((node, faults) -> report(exam, node, faults)));
    }

    private static Optional<String> wrongArrival(DoctorCheckContext exam, LinkPath path) {
        List<Flow> seen = Stream.concat(path.received().stream(), path.requestsReceived().stream())
                .toList();
        List<String> rightMacs = path.reverse().map(CrossedCablesCheck::macs).orElse(List.of());
        // A packet that was routed the wrong way also arrives elsewhere, but then the wire is right.
        if (!path.isBroken()
                || path.stack().isEmpty()
                || !path.isOnLink()
                || seen.stream().anyMatch(flow -> path.uses(flow.device()))
                || path.owners().stream().anyMatch(rightMacs::contains)) {
            return Optional.empty();
        }
        return seen.stream()
                .filter(flow -> !flow.isUdp()
                        || (path.peer() == null
                                ? isMisplacedMoreThanOnce(exam, path.from())
                                        || path.owners().isEmpty()
                                        || path.owners().contains(flow.sourceMac())
                                : rightMacs.contains(flow.sourceMac())))
                .reduce((_, later) -> later)
                .map(flow -> (flow.isUdp() ? "packets" : path.arp() + " requests") + " from " + flow.source()
                        + " arrive on " + flow.device() + " of " + path.from().name() + ", but link " + path.link()
                        + " is on " + path.adapter());
    }

    /** One path that arrives elsewhere may be a wrong route of a node that has not answered. Several point at this node. */
    private static boolean isMisplacedMoreThanOnce(DoctorCheckContext exam, RespondingNode node) {
        return LinkPath.of(exam, node).stream()
                        .filter(path -> !path.received().isEmpty()
                                && path.received().stream().noneMatch(flow -> path.uses(flow.device())))
                        .count()
                > 1;
    }

    private static Optional<String> wrongAnswer(DoctorCheckContext exam, LinkPath path) {
        LinkPath back = path.reverse().orElse(null);
        if (back == null
                || !path.isOnLink()
                || path.owners().isEmpty()
                || macs(back).isEmpty()
                || !back.hasCarrier()
                || path.owners().stream().anyMatch(macs(back)::contains)) {
            return Optional.empty();
        }
        return LinkPath.of(exam, back.from()).stream()
                .filter(other -> other.to() == back.to() && macs(other).stream().anyMatch(path.owners()::contains))
                .findFirst()
                .map(other ->
                        path.adapter() + " of " + path.from().name() + " (link " + path.link() + ") is connected to "
                                + other.adapter() + " of " + back.from().name() + " (link " + other.link() + ")");
    }

    private static List<String> macs(LinkPath path) {
        return path.stack().stream()
                .map(Device::mac)
                .filter(mac -> !mac.isEmpty())
                .toList();
    }

    private static void report(DoctorCheckContext exam, long node, List<LinkFault> faults) {
        List<Integer> links =
                faults.stream().map(LinkFault::link).distinct().sorted().toList();
        List<Long> others = faults.stream()
                .flatMap(fault -> fault.others().stream())
                .distinct()
                .toList();
        // Between two nodes, nothing tells at which end the mistake is.
        String where = exam.cluster().title(node)
                + (others.size() == 1 ? " or " + exam.cluster().title(others.getFirst()) : "");
        List<LinkPath> paths = LinkPath.all(exam).stream()
                .filter(path -> links.contains(path.link())
                        && path.isBroken()
                        && (path.from().id() == node || path.to() == node))
                .toList();
        FindingBuilder finding = LinkCause.start(
                exam,
                node,
                paths,
                links.size() > 1
                        ? "the cables of links " + TextFormatting.all(links) + " are swapped on " + where
                        : "the cable of link " + links.getFirst() + " on " + where
                                + " is in the wrong network or interface");
        for (LinkFault fault : faults) {
            finding.because(fault.evidence().stream().limit(2).toList());
            fault.others().forEach(other -> finding.explains(AffectedComponent.path(node, other, fault.link())));
        }
        finding.suggestFix(
                "Correct the cables, or the VLANs of their switch ports. If neither was touched, the interfaces may have swapped names:"
                        + " this command shows their MAC addresses.",
                read("ip -brief link").on(node));
    }
}
