package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts.Flow;
import org.quorate.diagnosis.fact.NetworkFacts.Route;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.Observation;

/** Reports firewall rules that drop the packets of a link that is down or lossy. */
public final class FirewallCheck extends HealthCheck {

    public FirewallCheck() {
        super("QR-LINK-003", DoctorCheckStage.NETWORK, "A firewall blocks cluster traffic", """
                A link is down or loses packets, and nftables or iptables on one of its two nodes has a rule or a
                policy that drops them. The suggested command inserts a rule that accepts the other nodes' UDP
                packets. That rule is lost when the firewall is reloaded, so fix the firewall's configuration as
                well.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            exam.reportTogether(
                    node.facts().rules().stream()
                            .filter(rule -> isGuilty(exam, path(exam, node, rule), rule))
                            .toList(),
                    rule -> observe(path(exam, node, rule), rule),
                    guilty -> guilty.stream()
                            .collect(Collectors.groupingBy(
                                    rule -> rule.family() + ' ' + rule.table() + ' ' + rule.chain(),
                                    TreeMap::new,
                                    Collectors.toList()))
                            .values()
                            .forEach(rules -> report(exam, node, rules)));
        }
    }

    /** A rule that certainly drops the packets is reported whatever else is wrong. */
    private static Observation observe(LinkPath path, SuspectFirewallRule rule) {
        if (rule.certain()) {
            return Observation.cause(path.component(Part.PATH));
        }
        return Observation.inference(path.component(PacketLossCheck.isLossy(path) ? Part.PATH : Part.TRAFFIC));
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, List<SuspectFirewallRule> rules) {
        List<Integer> links = rules.stream()
                .map(SuspectFirewallRule::link)
                .distinct()
                .sorted()
                .toList();
        FindingBuilder findingBuilder = LinkCause.report(
                        exam,
                        node,
                        rules.stream().map(rule -> path(exam, node, rule)).toList(),
                        "the firewall on " + node + " blocks "
                                + (rules.getFirst().outgoing() ? "outgoing" : "incoming") + " packets on link "
                                + TextFormatting.all(links))
                .because(rules.stream()
                        .map(SuspectFirewallRule::quote)
                        .distinct()
                        .toList())
                .because("this affects the path to "
                        + TextFormatting.all(rules.stream()
                                .map(rule -> exam.cluster().title(rule.node()))
                                .distinct()
                                .toList()));
        rules.stream()
                .flatMap(rule -> rule.outgoing() ? Stream.<Flow>empty() : path(exam, node, rule).received().stream())
                .limit(1)
                .forEach(flow ->
                        findingBuilder.because("packets from " + flow.source() + " do arrive on " + flow.device()));
        if (rules.getFirst().family().equals("arp")) {
            findingBuilder.suggestFix(
                    "Allow ARP between the nodes. This command shows the rules.",
                    read("nft --handle list ruleset arp").on(node.id()));
            return;
        }
        FixStep pass = change(pass(node.facts(), rules.getFirst())).on(node.id());
        boolean isOurs = rules.getFirst().table().equals("quorate")
                || rules.getFirst().chain().equals("QUORATE");
        findingBuilder.suggestFix(
                (isRandom(rules.getFirst()) ? "Delete that rule" : "Allow the cluster's UDP traffic")
                        + ", and make the change permanent "
                        + (isOurs
                                ? "with 'quorate firewall --apply' on that node."
                                : "in the firewall's configuration."),
                isRandom(rules.getFirst())
                        ? pass.losing("that rule")
                        : pass.noting("only the other nodes' packets on the cluster's ports are let through"));
    }

    private static LinkPath path(DoctorCheckContext exam, RespondingNode node, SuspectFirewallRule rule) {
        return new LinkPath(
                node, rule.node(), rule.link(), exam.cluster().node(rule.node()).orElse(null));
    }

    /** A rule that is only a suspect must fit what was captured. */
    private static boolean isGuilty(DoctorCheckContext exam, LinkPath path, SuspectFirewallRule rule) {
        long node = path.from().id();
        if (PacketLossCheck.isLossy(path)) {
            return true;
        }
        boolean isDown = path.from()
                .facts()
                .link(path.to(), path.link())
                .map(link -> !link.connected())
                .orElse(exam.isOut(node) || exam.isOut(path.to()));
        if (!isDown || (rule.outgoing() ? path.arrives() : path.hears())) {
            return false;
        }
        // A link to a node that is off or does not run corosync is down regardless of the rules.
        boolean isThere = exam.cluster()
                .node(path.to())
                .map(other -> other.facts().ring() != null)
                .orElse(exam.isOut(node)
                        || exam.cluster().isIn(path.to())
                        || !path.received().isEmpty());
        return rule.certain() || (isThere && fitsCapture(path, rule));
    }

    private static boolean fitsCapture(LinkPath path, SuspectFirewallRule rule) {
        boolean isUnresolved = path.route().filter(Route::isUnresolved).isPresent();
        if (rule.family().equals("arp")) {
            return isUnresolved;
        }
        // These families filter ARP as well.
        boolean isBelowIp = List.of("bridge", "netdev").contains(rule.family());
        if (rule.outgoing()) {
            return isBelowIp
                    || (path.sent().isEmpty()
                            && !isUnresolved
                            && path.route().map(Route::isUsable).orElse(true));
        }
        return !path.isCaptureComplete()
                || path.received().stream().anyMatch(flow -> !flow.forOtherHost() && path.uses(flow.device()))
                || (isBelowIp && !path.requestsReceived().isEmpty());
    }

    private static boolean isRandom(SuspectFirewallRule rule) {
        return rule.handle() > 0 && rule.text().contains("numgen random");
    }

    /**
     * Returns a command that unblocks every path that the chain may block, including paths that are not yet known to be
     * down.
     */
    private static String pass(NodeFacts facts, SuspectFirewallRule first) {
        List<SuspectFirewallRule> rules = facts.rules().stream()
                .filter(rule -> rule.family().equals(first.family())
                        && rule.table().equals(first.table())
                        && rule.chain().equals(first.chain()))
                .toList();
        List<String> addresses = rules.stream()
                .map(rule -> facts.addressOf(rule.node(), rule.link()).replaceAll("[^\\p{XDigit}.:]", ""))
                .distinct()
                .toList();
        String peers = String.join(",", addresses);
        String ports = rules.stream()
                .map(rule -> Long.toString(facts.settings().port(rule.link())))
                .distinct()
                .collect(Collectors.joining(","));
        if (first.isLegacy()) {
            return first.family()
                    + (first.table().equals("filter") ? "" : " -t " + FixCommandBuilder.name(first.table())) + " -I "
                    + FixCommandBuilder.name(first.chain()) + (first.outgoing() ? " -d " : " -s ") + peers
                    + " -p udp -m multiport --dports " + ports + " -j ACCEPT";
        }
        String chain = FixCommandBuilder.name(first.family())
                + ' '
                + FixCommandBuilder.name(first.table())
                + ' '
                + FixCommandBuilder.name(first.chain());
        if (isRandom(first)) {
            // This rule also drops the pings that measure the link, so an accept rule for UDP would not clear the
            // finding.
            return "nft delete rule " + chain + " handle " + first.handle();
        }
        return "nft insert rule " + chain + (peers.contains(":") ? " ip6" : " ip")
                + (first.outgoing() ? " daddr" : " saddr") + " \"{" + peers + "}\" udp dport \"{" + ports
                + "}\" accept";
    }
}
