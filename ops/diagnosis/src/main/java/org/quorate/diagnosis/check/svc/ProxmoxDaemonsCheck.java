package org.quorate.diagnosis.check.svc;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;

import java.util.List;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes of Proxmox VE on which Quorate is installed, but has not replaced the running daemons. */
public final class ProxmoxDaemonsCheck extends HealthCheck {
    public ProxmoxDaemonsCheck() {
        super("QR-SVC-021", DoctorCheckStage.RISK, "Proxmox's daemons still run", """
                While HA may be in use, the package quorate-proxmox restarts neither corosync nor pmxcfs. The node
                then runs Proxmox's daemons until its next boot, at which it switches to Quorate's unannounced. The
                QDevice client always remains Proxmox's.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            // The standalone doctor also examines nodes without the package, which lack its unit.
            boolean hasPackage = !node.facts().pveCluster().isEmpty()
                    && node.facts().unit(SystemdUnitFacts.API).isPresent();
            List<String> daemons = node.facts().programs().stream()
                    .filter(process -> !process.isQuorate())
                    .map(ProcessFacts::name)
                    .toList();
            if (hasPackage && !daemons.isEmpty()) {
                // A failure would refuse the rolling restart that ends this state.
                exam.report(Severity.WARNING, node.id(), node + " still runs Proxmox's " + TextFormatting.all(daemons))
                        .because("quorate-proxmox is installed there, but takes effect only when the daemons restart")
                        .suggestFix(
                                "Restart the daemons with this command, on one node at a time. 'quorate rolling restart' does that for all nodes.",
                                FixTool.QUORATE
                                        .change("/usr/lib/quorate/bin/restart-daemons", DISTURBS_CLUSTER)
                                        .on(node.id())
                                        .losing(
                                                "the node leaves the cluster for a moment, and HA does not recover its guests meanwhile; they keep running"));
            }
        }
    }
}
