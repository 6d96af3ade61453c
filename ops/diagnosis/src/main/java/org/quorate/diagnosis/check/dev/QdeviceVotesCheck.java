package org.quorate.diagnosis.check.dev;

import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.Severity;

/** Reports a QDevice whose number of votes does not fit its algorithm or the cluster. */
public final class QdeviceVotesCheck extends HealthCheck {

    public QdeviceVotesCheck() {
        super("QR-DEV-011", DoctorCheckStage.CONFIGURATION, "The QDevice has the wrong number of votes", """
                A QDevice without votes cannot break a tie. One with as many votes as all nodes together is needed for
                quorum even while every node is up. The algorithm ffsplit needs exactly one vote, and is meant for an
                even number of nodes: with an odd number it raises the quorum, and no further node may fail for it.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        RingFacts ring = exam.cluster()
                .mainRing()
                .filter(each -> each.settings().hasDevice())
                .orElse(null);
        if (ring == null || ring.votes() == null) {
            return;
        }
        CorosyncSettings settings = ring.settings();
        int nodes = settings.nodes().size();
        boolean isFfsplit = List.of("", "ffsplit").contains(settings.text("quorum.device.net.algorithm"));
        boolean isGiven = !settings.text("quorum.device.votes").isEmpty();
        long votes =
                isGiven ? settings.number("quorum.device.votes") : ring.votes().ofDevice();
        long wanted = isFfsplit ? 1 : Math.max(1, nodes - 1);
        long ofNodes = settings.nodes().stream()
                .mapToLong(CorosyncSettings.ConfiguredNode::votes)
                .sum();
        if (!isGiven && !ring.votes().flags().contains("device_registered")) {
            return;
        }
        if (votes == 0 || (isFfsplit && votes != 1) || (nodes > 1 && votes >= ofNodes)) {
            FindingBuilder finding = exam.report(
                            ring.quorate() ? Severity.WARNING : Severity.FAILURE,
                            0,
                            "the QDevice has " + TextFormatting.count(votes, "vote") + " instead of " + wanted)
                    .because("the nodes have " + TextFormatting.count(ofNodes, "vote") + ", and quorum needs "
                            + ring.votes().quorum());
            if (isFfsplit) {
                // The QDevice exits in this state.
                exam.nodes()
                        .forEach(node -> finding.explains(AffectedComponent.device(node.id()))
                                .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.DEVICE)));
            }
            finding.suggestFix("Set 'votes: " + wanted
                    + "' in the section quorum.device of corosync.conf, raise config_version, and restart"
                    + " corosync-qdevice on every node.");
        } else if (isFfsplit && nodes % 2 == 1) {
            report(exam, ring, nodes);
        }
    }

    private static void report(DoctorCheckContext exam, RingFacts ring, int nodes) {
        FindingBuilder finding = exam.report(
                        Severity.WARNING, 0, "the QDevice uses ffsplit, but the cluster has an odd number of nodes")
                .because(TextFormatting.count(nodes, "node") + " and the QDevice have " + (nodes + 1)
                        + " votes, so quorum needs " + (nodes / 2 + 2) + " instead of " + (nodes / 2 + 1));
        if (ring.members().size() == nodes
                && nodes > 1
                && exam.cluster().own().facts().isTreeWritable()) {
            finding.suggestFix(
                    "Remove the QDevice, unless you are about to add a node.",
                    QdeviceFixCommands.REMOVE.losing(
                            "the QDevice's settings and certificates; the nodes have quorum without it"));
        } else {
            finding.suggestFix("Remove the QDevice once all nodes are online, unless you are about to add a node.");
        }
    }
}
