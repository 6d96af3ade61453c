package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Notes that this machine is not part of a cluster. */
public final class NoClusterCheck extends HealthCheck {

    public NoClusterCheck() {
        super("QR-CONF-016", DoctorCheckStage.CONFIGURATION, "This machine is not part of a cluster", """
                The machine has no corosync.conf, and corosync is not running. This is normal for a standalone
                machine.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        NodeFacts own = exam.cluster().own().facts();
        if (own.qnetd() == null
                && !own.unknown().containsKey(NodeFacts.QNETD)
                && own.conf() == null
                && own.ring() == null
                && exam.cluster().answers().size() == 1
                && !own.unknown().containsKey(NodeFacts.CONF)) {
            exam.report(Severity.NOTE, 0, "this machine is not part of a cluster")
                    .suggestFix(
                            "Create a cluster with 'pvecm create', or join one with 'pvecm add'."
                                    + " This command starts a local test cluster.",
                            FixTool.QUORATE.change("quorate up"));
        }
    }
}
