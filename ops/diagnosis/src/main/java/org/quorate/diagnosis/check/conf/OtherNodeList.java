package org.quorate.diagnosis.check.conf;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports nodes that have different node lists. */
public final class OtherNodeList extends Check {

    public OtherNodeList() {
        super("QR-CONF-009", Stage.CONFIGURATION, "Nodes have different node lists", """
                The id, an address or the votes of a node differ between the corosync.conf files, or a node is
                missing from one of them. corosync silently drops packets from an address that is not listed for
                their sender.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Dissent whole : Dissent.aboutConf(exam, conf -> entries(conf).toString())) {
            if (whole.model().facts().written().nodes().stream()
                    .noneMatch(each -> each.name().equals(whole.node().name()))) {
                exam.reportCause(whole.node(), whole.node() + " is not in the node list of " + whole.model())
                        .because("the node was removed, or the other nodes have not learned of its join")
                        .explains(Subject.conf(whole.node().id()))
                        .remedy("If the node was removed, run 'pvecm leave' on it to make it a standalone machine.");
                continue;
            }
            Set<String> own = entries(whole.node().facts().written());
            Set<String> model = entries(whole.model().facts().written());
            Draft draft = new Dissent(whole.node(), only(own, model), whole.model(), only(model, own))
                    .blameConf(exam, "node list");
            whole.model()
                    .facts()
                    .written()
                    .links()
                    .forEach(link -> draft.explains(Subject.link(whole.node().id(), link)));
        }
    }

    private static Set<String> entries(Settings conf) {
        return conf.nodes().stream()
                .map(node -> node.name() + " as node " + node.id() + " at "
                        + String.join(" ", node.addresses().values()) + " with " + Words.count(node.votes(), "vote"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String only(Set<String> these, Set<String> notThose) {
        List<String> entries =
                these.stream().filter(entry -> !notThose.contains(entry)).toList();
        return entries.isEmpty() ? "no such entry" : Words.all(entries);
    }
}
