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

/** A firewall stops the ring's packets. */
public final class Firewall extends Check {

    public Firewall() {
        super("QR-LINK-003", Stage.NETWORK, "A firewall stops the ring's packets", """
                A link is down or loses packets, and nftables or iptables on one of its ends has a rule or a policy
                that drops them. The remedy puts a rule before it that lets the other nodes' datagrams pass. It
                lasts until the firewall is loaded again, so mend that, too.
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
                                "the firewall of " + node + " stops "
                                        + (rules.getFirst().outgoing() ? "outgoing" : "incoming") + " packets of link "
                                        + Words.all(links))
                        .because(rules.stream()
                                .map(rule -> chain + ": " + rule.text())
                                .distinct()
                                .toList())
                        .because("that hits the way to "
                                + Words.all(rules.stream()
                                        .map(rule -> exam.cluster().title(rule.node()))
                                        .distinct()
                                        .toList()));
                links.forEach(link -> draft.explains(Subject.link(node.id(), link)));
                boolean isOurs = rules.getFirst().table().equals("quorate")
                        || rules.getFirst().chain().equals("QUORATE");
                draft.remedy(
                        (isRandom(rules.getFirst()) ? "Delete that rule" : "Let the cluster's datagrams pass")
                                + ", and make that last "
                                + (isOurs
                                        ? "by 'quorate firewall --apply' there."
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
        // a link to a node that is off, or has no engine, is down whatever the rules are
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

    /** For every way that the chain may stop, also those that are not seen to be down yet. */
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
            // it hits the echoes by which the link is measured, too
            return "nft delete rule " + chain + " handle " + first.handle();
        }
        return "nft insert rule " + chain + (peers.contains(":") ? " ip6" : " ip")
                + (first.outgoing() ? " daddr" : " saddr") + " \"{" + peers + "}\" udp dport \"{" + ports
                + "}\" accept";
    }
}
