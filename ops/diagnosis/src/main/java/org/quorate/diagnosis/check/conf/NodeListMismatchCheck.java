package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes that have different node lists. */
public final class NodeListMismatchCheck extends HealthCheck {

    public NodeListMismatchCheck() {
        super("QR-CONF-009", DoctorCheckStage.CONFIGURATION, "Nodes have different node lists", """
                The id, an address or the votes of a node differ between the corosync.conf files, or a node is
                missing from one of them. corosync silently drops packets from an address that is not listed for
                their sender.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (NodeMismatch whole : NodeMismatch.aboutConf(
                exam, conf -> conf.nodesNotIn(CorosyncSettings.NONE).toString())) {
            if (whole.model().facts().written().nodes().stream()
                    .noneMatch(each -> each.name().equals(whole.node().name()))) {
                whole.report(
                                exam,
                                AffectedComponent.Setting.NODE_LIST.of(
                                        whole.node().id()),
                                whole.node() + " is not in the node list of " + whole.model())
                        .because("the node was removed, or the other nodes have not learned of its join")
                        .suggestFix(
                                "If the node was removed, run 'quorate pvecm leave' on it to make it a standalone machine.");
                continue;
            }
            CorosyncSettings own = whole.node().facts().written();
            CorosyncSettings model = whole.model().facts().written();
            FindingBuilder findingBuilder = new NodeMismatch(
                            whole.node(), only(own, model), whole.model(), only(model, own), whole.agreeing())
                    .blameConf(exam, AffectedComponent.Setting.NODE_LIST, "node list");
            whole.model()
                    .facts()
                    .written()
                    .links()
                    .forEach(link -> findingBuilder.explains(
                            AffectedComponent.link(whole.node().id(), link)));
        }
    }

    private static String only(CorosyncSettings these, CorosyncSettings notThose) {
        List<String> entries = these.nodesNotIn(notThose);
        return entries.isEmpty() ? "no such entry" : TextFormatting.all(entries);
    }
}
