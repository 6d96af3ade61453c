package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Notes that this machine is not part of a cluster. */
public final class NoCluster extends Check {

    public NoCluster() {
        super("QR-CONF-016", Stage.CONFIGURATION, "This machine is not part of a cluster", """
                The machine has no corosync.conf, and corosync is not running. This is normal for a standalone
                machine.
                """);
    }

    @Override
    public void examine(Examination exam) {
        NodeFacts own = exam.cluster().own().facts();
        if (own.conf() == null
                && own.ring() == null
                && exam.cluster().answers().size() == 1
                && !own.unknown().containsKey(NodeFacts.CONF)) {
            exam.report(Severity.NOTE, 0, "this machine is not part of a cluster")
                    .remedy(
                            "Create a cluster with 'pvecm create', or join one with 'pvecm add'."
                                    + " This command starts a local test cluster.",
                            "quorate up");
        }
    }
}
