package org.quorate.diagnosis.check.conf;

import java.util.Objects;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a node whose local corosync.conf describes another cluster than its /etc/pve. */
public final class ForeignConfigCheck extends HealthCheck {
    private static final String NAME = "totem.cluster_name";

    public ForeignConfigCheck() {
        super("QR-CONF-028", DoctorCheckStage.IDENTITY, "The local corosync.conf is that of another cluster", """
                The file names another cluster than /etc/pve does, and does not list this machine, whereas /etc/pve does. Usually a package
                has installed its sample file, or a file was copied from the wrong machine.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            if (node.facts().hasForeignConf()) {
                CorosyncSettings shared =
                        Objects.requireNonNull(node.facts().tree()).settings();
                FindingBuilder finding = exam.report(
                                Severity.FAILURE,
                                node.id(),
                                "the local corosync.conf of " + node.facts().host() + " is not that of its cluster")
                        .because("it describes the cluster '"
                                + node.facts().written().text(NAME) + "', and does not list this machine")
                        .because("/etc/pve/corosync.conf lists it in the cluster '" + shared.text(NAME) + '\'');
                Stream.of(
                                AffectedComponent.node(node.id()),
                                AffectedComponent.conf(node.id()),
                                AffectedComponent.files(node.id()),
                                AffectedComponent.unit(node.id(), SystemdUnitFacts.ENGINE))
                        .forEach(finding::explains);
                finding.suggestFix(
                        "Restore the copy from /etc/pve, and restart corosync and pmxcfs.",
                        LocalConfigEditCheck.restore(node)
                                .then(Systemctl.RESTART.of(SystemdUnitFacts.ENGINE), FixSteps.RESTART_PMXCFS)
                                .on(node.id())
                                .losing(
                                        "the node's part in that other cluster; the file is kept with ~ appended to its name"));
            }
        }
    }
}
