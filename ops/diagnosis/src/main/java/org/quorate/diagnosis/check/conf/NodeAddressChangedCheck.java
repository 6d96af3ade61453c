package org.quorate.diagnosis.check.conf;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.Severity;

/** Reports a host name in the node list that resolves to a different address than corosync is using. */
public final class NodeAddressChangedCheck extends HealthCheck {

    public NodeAddressChangedCheck() {
        super("QR-CONF-012", DoctorCheckStage.CONFIGURATION, "A node's host name resolves to a new address", """
                A host name in the node list resolves to a different address than it did when corosync started. The
                cluster keeps working until corosync is restarted on a node. That node is then isolated.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<Change> changes = new ArrayList<>();
        for (RespondingNode node : exam.nodes()) {
            ConfigFileFacts conf = node.facts().conf();
            if (conf == null) {
                continue;
            }
            for (LinkFacts link : node.facts().links()) {
                String name = conf.settings()
                        .node(link.node())
                        .map(configuredNode -> configuredNode.addresses().get(link.link()))
                        .orElse("");
                String now = conf.resolved().getOrDefault(name, "");
                if (link.connected() && !now.isEmpty() && !now.equals(name) && !now.equals(link.remote())) {
                    changes.add(new Change(node, link, name, now));
                }
            }
        }
        exam.reportTogether(
                changes,
                change -> Observation.inference(
                        Part.CONF_IN_FORCE.of(change.node().id())),
                found -> {
                    Set<String> told = new HashSet<>();
                    found.stream().filter(change -> told.add(change.name())).forEach(change -> change.report(exam));
                });
    }

    private record Change(RespondingNode node, LinkFacts link, String name, String now) {
        void report(DoctorCheckContext exam) {
            exam.report(
                            Severity.WARNING,
                            MissingFacts.nodesWithout(exam.cluster(), NodeFacts.CONF)
                                            .isEmpty()
                                    ? link.node()
                                    : 0,
                            "the name " + name + " now resolves to " + now + ", but corosync still uses "
                                    + link.remote())
                    .because("corosync on " + node.name() + " reaches "
                            + exam.cluster().title(link.node()) + " at the old address")
                    .suggestFix(
                            "Make the name resolve to the old address on all nodes."
                                    + " To change a node's address, use 'quorate pvecm address change'.",
                            FixSteps.all(exam.nodes().stream()
                                            .map(each -> NameResolutionMismatchCheck.hostsEdit(name, link.remote())
                                                    .on(each.id())))
                                    .losing(NameResolutionMismatchCheck.EDITS_HOSTS));
        }
    }
}
