package org.quorate.diagnosis.check.conf;

import java.util.HashSet;
import java.util.Set;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** A name has changed its address. */
public final class ChangedName extends Check {

    public ChangedName() {
        super("QR-CONF-012", Stage.CONFIGURATION, "A name has changed its address", """
                A name of the node list stands for another address now than when the engine started. All works until
                an engine is restarted, and then that one is alone.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Set<String> told = new HashSet<>();
        for (Node node : exam.nodes()) {
            Conf conf = node.facts().conf();
            if (conf == null || exam.isExplained(Subject.conf(node.id()))) {
                continue;
            }
            for (Link link : node.facts().links()) {
                String name = conf.settings()
                        .node(link.node())
                        .map(listed -> listed.addresses().get(link.link()))
                        .orElse("");
                String now = conf.resolved().getOrDefault(name, "");
                if (link.connected()
                        && !now.isEmpty()
                        && !now.equals(name)
                        && !now.equals(link.remote())
                        && told.add(name)) {
                    exam.report(
                                    Severity.WARNING,
                                    link.node(),
                                    "the name " + name + " means " + now + " now, and the ring uses " + link.remote())
                            .because("the engine of " + node.name() + " reaches "
                                    + exam.cluster().title(link.node()) + " at the old address")
                            .remedy(
                                    "Give the name its old address on all nodes. To move a node use 'pvecm address change'.",
                                    exam.nodes().stream()
                                            .map(each -> exam.commands()
                                                    .on(each.id(), OtherResolution.hostsEdit(name, link.remote())))
                                            .toArray(String[]::new));
                }
            }
        }
    }
}
