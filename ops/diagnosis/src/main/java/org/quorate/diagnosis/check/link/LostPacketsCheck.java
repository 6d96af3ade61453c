package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.PathTrace;

/** Reports where a link's packets are lost, if no setting on either node accounts for it. */
public final class LostPacketsCheck extends HealthCheck {
    public LostPacketsCheck() {
        super("QR-LINK-027", DoctorCheckStage.SYMPTOM, "A link's packets are lost at a known place", """
                While a link is down, both nodes capture the headers of its packets. The doctor compares what leaves one
                node with what arrives at the other, and says where the packets are lost: in the sender, between the
                machines, or in the receiver. Between the machines, it tells a filter for UDP, which lets pings through,
                from a switch, VLAN or cable that lets nothing through.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        exam.reportTogether(
                LinkPath.all(exam).stream()
                        .flatMap(path -> PathTrace.of(path).stream())
                        .filter(trace -> isCertain(exam, trace))
                        .toList(),
                trace -> Observation.inference(trace.path().component(Part.DELIVERY)),
                traces -> report(exam, traces));
    }

    private static void report(DoctorCheckContext exam, List<PathTrace> all) {
        List<PathTrace> left = new ArrayList<>(all);
        for (PathTrace.Loss loss : PathTrace.Loss.values()) {
            List<PathTrace> traces =
                    left.stream().filter(trace -> trace.loss() == loss).toList();
            switch (loss) {
                case BELOW_INTERFACE, NOT_DELIVERED, NOT_SENT ->
                    traces.stream()
                            .collect(Collectors.groupingBy(
                                    trace -> trace.path().from().id() + "/"
                                            + trace.path().link(),
                                    TreeMap::new,
                                    Collectors.toList()))
                            .values()
                            .forEach(ofNode -> reportInNode(exam, ofNode));
                case UNRESOLVED, UDP_FILTERED, IN_TRANSIT ->
                    LinkFault.group(
                                    exam,
                                    traces.stream()
                                            .map(trace -> trace.path().fault(trace.evidence()))
                                            .toList())
                            .forEach(fault -> reportBetween(exam, loss, fault));
            }
            // The other direction of the same path mostly fails as a consequence.
            Set<AffectedComponent> reported =
                    traces.stream().map(LostPacketsCheck::component).collect(Collectors.toSet());
            left.removeIf(trace -> reported.contains(component(trace)));
        }
    }

    /** The place of a loss points to its cause only if the causes on the machines are ruled out. */
    private static boolean isCertain(DoctorCheckContext exam, PathTrace trace) {
        LinkPath path = trace.path();
        return MissingFacts.isNetworkExamined(exam.cluster(), path.from().id())
                && MissingFacts.isNetworkExamined(exam.cluster(), path.to());
    }

    /** Returns whether this check can say where the packets of either direction are lost. */
    static boolean isTraced(DoctorCheckContext exam, LinkPath path) {
        return Stream.concat(Stream.of(path), path.reverse().stream())
                .flatMap(each -> PathTrace.of(each).stream())
                .anyMatch(trace -> isCertain(exam, trace));
    }

    private static AffectedComponent component(PathTrace trace) {
        return AffectedComponent.path(
                trace.path().from().id(), trace.path().to(), trace.path().link());
    }

    private static void reportInNode(DoctorCheckContext exam, List<PathTrace> traces) {
        List<LinkPath> paths = traces.stream().map(PathTrace::path).toList();
        LinkPath path = paths.getFirst();
        PathTrace.Loss loss = traces.getFirst().loss();
        String packets = "the packets of link " + path.link() + (loss == PathTrace.Loss.NOT_SENT ? " to " : " from ")
                + LinkCause.peers(exam, paths);
        String headline = packets
                + switch (loss) {
                    case NOT_SENT -> " never leave " + path.from();
                    case BELOW_INTERFACE ->
                        " arrive at " + path.from() + ", but its VLAN, bridge or bond does not pass them up to "
                                + path.adapter();
                    default -> " arrive at " + path.from() + ", but corosync does not get or accept them";
                };
        FindingBuilder finding = LinkCause.report(exam, path.from(), paths, headline)
                .because(traces.stream().map(PathTrace::evidence).limit(3).toList());
        long node = path.from().id();
        switch (loss) {
            case NOT_SENT ->
                finding.suggestFix(
                        "The route and the firewall let them pass. Look for an IPsec policy, or for an IP filter of the service.",
                        read("ip xfrm policy && systemctl show corosync -p IPAddressDeny")
                                .on(node));
            case BELOW_INTERFACE ->
                finding.suggestFix(
                        "Check that the switch port tags this network as the node expects, that the bridge allows the VLAN, and that a bond has the same mode as the switch.",
                        read("ip -d link show dev " + TextFormatting.quoted(path.adapter()) + " && bridge vlan show")
                                .on(node));
            default ->
                finding.suggestFix(
                        "No firewall rule drops them. Compare the authkey and corosync.conf of the nodes, and look for an IPsec policy, or for an IP filter of the service.",
                        read("ip xfrm policy && systemctl show corosync -p IPAddressDeny")
                                .on(node));
        }
    }

    private static void reportBetween(DoctorCheckContext exam, PathTrace.Loss loss, LinkFault fault) {
        long port = exam.cluster().own().facts().settings().port(fault.link());
        String where = fault.others().size() > 1 ? exam.cluster().title(fault.node()) : "both nodes";
        switch (loss) {
            case UDP_FILTERED ->
                fault.report(
                                exam,
                                "is down: a filter between the machines drops UDP port " + port
                                        + ", but lets pings through")
                        .suggestFix("Allow UDP port " + port
                                + " in both directions in the switch, router, hypervisor or provider firewall in front of "
                                + where + ". The nodes' own firewalls and routes are not the cause.");
            case UNRESOLVED ->
                fault.report(exam, "is down: the switch, VLAN or cable between the machines does not connect them")
                        .because(vlans(exam, fault))
                        .suggestFix("The interfaces have a carrier. Check the VLAN and the state of the switch port of "
                                + where + ", and that its cable is in the right switch.");
            default ->
                fault.report(exam, "is down: its packets leave, and are lost between the machines")
                        .suggestFix("Check the switches, routers and firewalls in front of " + where
                                + ". Pings are lost as well.");
        }
    }

    /** Lists the nodes' VLAN ids on the link, if they differ. */
    private static List<String> vlans(DoctorCheckContext exam, LinkFault fault) {
        Map<String, Integer> ids = new TreeMap<>();
        LinkPath.all(exam).stream()
                .filter(path -> path.link() == fault.link())
                .forEach(path -> ids.put(path.from().name(), path.vlan()));
        return Set.copyOf(ids.values()).size() < 2
                ? List.of()
                : List.of(ids.entrySet().stream()
                        .map(each -> each.getKey()
                                + (each.getValue() == 0 ? " sends untagged" : " uses VLAN " + each.getValue()))
                        .collect(Collectors.joining(", ")));
    }
}
