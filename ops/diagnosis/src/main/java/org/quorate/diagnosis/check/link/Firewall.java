package org.quorate.diagnosis.check.link;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.FilterRule;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Commands;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports firewall rules that drop the packets of a link that is down or lossy. */
public final class Firewall extends Check {

    public Firewall() {
        super("QR-LINK-003", Stage.NETWORK, "A firewall blocks cluster traffic", """
                A link is down or loses packets, and nftables or iptables on one of its two nodes has a rule or a
                policy that drops them. The suggested command inserts a rule that accepts the other nodes' UDP
                packets. That rule is lost when the firewall is reloaded, so fix the firewall's configuration as
                well.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Map<String, List<FilterRule>> byChain = node.facts().rules().stream()
                    .filter(rule -> isBad(exam, node, rule) && !exam.isExplained(node.id(), rule.node(), rule.link()))
                    .collect(Collectors.groupingBy(
                            rule -> rule.family() + ' ' + rule.table() + ' ' + rule.chain(),
                            TreeMap::new,
                            Collectors.toList()));
            byChain.forEach((chain, rules) -> {
                List<Integer> links =
                        rules.stream().map(FilterRule::link).distinct().sorted().toList();
                Draft draft = exam.reportCause(
                                node,
                                "the firewall on " + node + " blocks "
                                        + (rules.getFirst().outgoing() ? "outgoing" : "incoming") + " packets on link "
                                        + Words.all(links))
                        .because(rules.stream()
                                .map(rule -> chain + ": " + rule.text())
                                .distinct()
                                .toList())
                        .because("this affects the path to "
                                + Words.all(rules.stream()
                                        .map(rule -> exam.cluster().title(rule.node()))
                                        .distinct()
                                        .toList()));
                links.forEach(link -> draft.explains(Subject.link(node.id(), link)));
                boolean isOurs = rules.getFirst().table().equals("quorate")
                        || rules.getFirst().chain().equals("QUORATE");
                draft.remedy(
                        (isRandom(rules.getFirst()) ? "Delete that rule" : "Allow the cluster's UDP traffic")
                                + ", and make the change permanent "
                                + (isOurs
                                        ? "with 'quorate firewall --apply' on that node."
                                        : "in the firewall's configuration."),
                        exam.commands().on(node.id(), pass(node.facts(), rules.getFirst())));
            });
        }
    }

    private static boolean isBad(Examination exam, Node node, FilterRule rule) {
        boolean isDown = node.facts()
                .link(rule.node(), rule.link())
                .map(link -> !link.connected())
                .orElse(exam.isOut(node.id()) || exam.isOut(rule.node()));
        // A link to a node that is off or does not run corosync is down regardless of the rules.
        boolean isThere = exam.cluster()
                .node(rule.node())
                .map(other -> other.facts().ring() != null)
                .orElse(exam.isOut(node.id()) || exam.cluster().isIn(rule.node()));
        return (isDown && isThere)
                || node.facts()
                        .echo(rule.node(), rule.link())
                        .filter(Lossy::isLossy)
                        .isPresent();
    }

    private static boolean isRandom(FilterRule rule) {
        return rule.handle() > 0 && rule.text().contains("numgen random");
    }

    /**
     * Returns a command that unblocks every path that the chain may block, including paths that are not yet known to be
     * down.
     */
    private static String pass(NodeFacts facts, FilterRule first) {
        List<FilterRule> rules = facts.rules().stream()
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
        if (first.family().equals(FilterRule.IPTABLES)) {
            return "iptables-legacy -I " + Commands.name(first.chain()) + (first.outgoing() ? " -d " : " -s ") + peers
                    + " -p udp -m multiport --dports " + ports + " -j ACCEPT";
        }
        String chain =
                Commands.name(first.family()) + ' ' + Commands.name(first.table()) + ' ' + Commands.name(first.chain());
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
