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

/** Reports a host name in the node list that resolves to a different address than corosync is using. */
public final class ChangedName extends Check {

    public ChangedName() {
        super("QR-CONF-012", Stage.CONFIGURATION, "A node's host name resolves to a new address", """
                A host name in the node list resolves to a different address than it did when corosync started. The
                cluster keeps working until corosync is restarted on a node. That node is then isolated.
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
                                    "the name " + name + " now resolves to " + now + ", but corosync still uses "
                                            + link.remote())
                            .because("corosync on " + node.name() + " reaches "
                                    + exam.cluster().title(link.node()) + " at the old address")
                            .remedy(
                                    "Make the name resolve to the old address on all nodes."
                                            + " To change a node's address, use 'pvecm address change'.",
                                    exam.nodes().stream()
                                            .map(each -> exam.commands()
                                                    .on(each.id(), OtherResolution.hostsEdit(name, link.remote())))
                                            .toArray(String[]::new));
                }
            }
        }
    }
}
