package org.quorate.diagnosis.check.conf;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** A name means another address on one node. */
public final class OtherResolution extends Check {

    public OtherResolution() {
        super("QR-CONF-002", Stage.CONFIGURATION, "A name means another address on one node", """
                The node list has names, and /etc/hosts or the name service of one node gives another address for
                one of them, or none. Often a machine's own name stands for 127.0.1.1. Addresses in the node list
                avoid all of this.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Set<String> names = new TreeSet<>();
        exam.nodes().forEach(node -> names.addAll(resolved(node).keySet()));
        for (String name : names) {
            for (Dissent dissent : Dissent.among(
                    exam.nodes(), node -> meaning(node, name), address -> !address.matches("nothing|127\\..*|::1"))) {
                Node node = dissent.node();
                boolean usesIt = exam.isOut(node.id())
                        || node.facts().links().stream()
                                .anyMatch(link ->
                                        List.of(link.local(), link.remote()).contains(dissent.value()));
                exam.reportCause(
                                node,
                                "the name " + name + " means " + dissent.value() + " on " + node + ", but "
                                        + dissent.modelValue() + " on " + dissent.model())
                        .because("corosync.conf lists a node by that name, and each machine looks it up for itself")
                        .explains(Subject.conf(node.id()))
                        .remedy(
                                "Put the right address first in its /etc/hosts.",
                                exam.commands().on(node.id(), hostsEdit(name, dissent.modelValue()))
                                        + (usesIt ? " && " + exam.commands().engine("restart", node) : ""));
            }
        }
    }

    private static Map<String, String> resolved(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? Map.of() : conf.resolved();
    }

    private static String meaning(Node node, String name) {
        String address = resolved(node).get(name);
        return address == null ? "" : address.isEmpty() ? "nothing" : address;
    }

    /** The name is taken out of the other lines, for the resolver may sort what it finds. */
    static String hostsEdit(String name, String address) {
        String plain = name.replaceAll("[^\\w.-]", "");
        return "sed -i.old -E -e " + Words.quoted("s/\\s" + plain.replace(".", "\\.") + "(\\s|$)/ /") + " -e "
                + Words.quoted("1i " + address.replaceAll("[^\\p{XDigit}.:]", "") + ' ' + plain) + " /etc/hosts";
    }
}
