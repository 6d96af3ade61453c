package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts.Flow;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkFault;
import org.quorate.diagnosis.finding.LinkPath;

/** Reports a link whose packets leave or arrive with other addresses than those of the node list. */
public final class AddressTranslationCheck extends HealthCheck {
    public AddressTranslationCheck() {
        super("QR-LINK-020", DoctorCheckStage.NETWORK, "NAT rewrites cluster traffic", """
                corosync accepts packets only from the addresses of the node list. The doctor has captured packets of a
                link that is down with another source address, or has found a NAT rule where they disappear. Often a
                masquerading rule for guests is too wide. A tracked connection keeps its translation after the rule is
                corrected, so the suggested command exempts the link from connection tracking.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (List<LinkPath> paths : LinkPath.grouped(exam, path -> onNode(path).isPresent())) {
            LinkPath path = paths.getFirst();
            LinkCause.report(
                            exam,
                            path.from(),
                            paths,
                            "NAT on " + path.from() + " rewrites the packets of link " + path.link())
                    .because(LinkCause.evidence(paths, each -> onNode(each).orElseThrow()))
                    .because(paths.stream()
                            .flatMap(each -> Stream.concat(rules(each, true), rules(each, false)))
                            .map(SuspectFirewallRule::quote)
                            .distinct()
                            .toList())
                    .suggestFix(
                            "Exclude the cluster's addresses from the NAT rule. Until the next boot, this command exempts the link from connection tracking and NAT; it needs the package nftables.",
                            // The rule also applies to the paths that are not down yet.
                            change(exemption(LinkPath.of(exam, path.from(), path.link())))
                                    .on(path.from().id())
                                    .noting(
                                            "it applies only to this link's packets, which a firewall must then accept by their port"));
        }
        List<LinkFault.FaultyPath> between = new ArrayList<>();
        for (LinkPath path : LinkPath.all(exam)) {
            if (path.reverse().flatMap(AddressTranslationCheck::onNode).isEmpty()) {
                onTheWay(exam, path)
                        .ifPresent(flow -> between.add(path.fault("packets for " + flow.destination() + " arrive at "
                                + path.from().name() + " from " + flow.source() + " (" + flow.sourceMac()
                                + "), and none from " + path.destination())));
            }
        }
        LinkFault.infer(exam, Part.TRAFFIC, between, fault -> {
            fault.report(exam, "is down, because NAT changes the source address of its packets")
                    .suggestFix(
                            "Exclude the cluster's addresses from NAT, on the sender or on the router between the nodes.");
        });
    }

    /** Returns the evidence that the node itself translates the path's packets. */
    private static Optional<String> onNode(LinkPath path) {
        if (!path.isBroken()) {
            return Optional.empty();
        }
        Optional<String> captured = path.network().flows().stream()
                .filter(flow -> flow.outgoing()
                        && flow.destinationPort() == path.port()
                        && flow.destination().equals(path.destination()))
                .filter(flow -> path.sent().isEmpty()
                        && (rules(path, true).findAny().isPresent()
                                || path.from().facts().adapters().stream()
                                        .anyMatch(each -> each.addresses().containsKey(flow.source()))))
                .findFirst()
                .map(flow -> "packets for " + flow.destination() + " leave with the source " + flow.source()
                        + " instead of " + path.source());
        if (captured.isPresent()) {
            return captured;
        }
        boolean isRedirected = path.isUndelivered()
                && rules(path, false).anyMatch(rule -> !rule.text().matches("(?i).*\\b(tcp|snat)\\b.*"))
                && path.from().facts().rules().stream()
                        .noneMatch(rule -> rule.link() == path.link() && !rule.outgoing());
        return Optional.of("packets from " + path.destination() + " arrive, but do not get to corosync")
                .filter(_ -> isRedirected);
    }

    private static Stream<SuspectFirewallRule> rules(LinkPath path, boolean outgoing) {
        return path.network().translations().stream()
                .filter(rule -> rule.node() == path.to() && rule.link() == path.link() && rule.outgoing() == outgoing);
    }

    /** Returns packets from an address that is no node's, if they come in place of the other node's. */
    private static Optional<Flow> onTheWay(DoctorCheckContext exam, LinkPath path) {
        if (!path.isBroken() || !path.isCaptureComplete() || !path.received().isEmpty() || path.hears()) {
            return Optional.empty();
        }
        List<String> listed = LinkPath.of(exam, path.from()).stream()
                .map(LinkPath::destination)
                .toList();
        // The packets of a former node or of another cluster do not come from this node's MAC address or gateway.
        return path.network().flows().stream()
                .filter(flow -> !flow.outgoing()
                        && flow.destinationPort() == path.port()
                        && flow.destination().equals(path.source()))
                .filter(flow -> path.owners().contains(flow.sourceMac())
                        || (!listed.contains(flow.source())
                                && !path.isOnLink()
                                && path.reverse()
                                        .filter(back -> !back.sent().isEmpty())
                                        .isPresent()))
                .findFirst();
    }

    private static String exemption(List<LinkPath> paths) {
        String peers = paths.stream()
                .map(path -> LinkCause.address(path.destination()))
                .collect(Collectors.joining(","));
        String family = peers.contains(":") ? "ip6" : "ip";
        String table = "inet quorate_notrack";
        StringBuilder script = new StringBuilder("add table " + table);
        for (String hook : List.of("output", "prerouting")) {
            script.append("; add chain " + table + ' ' + hook + " { type filter hook " + hook + " priority raw; }")
                    .append("; add rule " + table + ' ' + hook + ' ' + family
                            + (hook.equals("output") ? " daddr {" : " saddr {") + peers + "} udp dport "
                            + paths.getFirst().port() + " notrack");
        }
        return "nft \"" + script + '"';
    }
}
