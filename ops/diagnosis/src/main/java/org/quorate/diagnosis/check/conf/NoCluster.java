package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** This machine is in no cluster. */
public final class NoCluster extends Check {

    public NoCluster() {
        super("QR-CONF-016", Stage.CONFIGURATION, "This machine is in no cluster", """
                It has no corosync.conf, and no engine runs. That is right for a machine on its own.
                """);
    }

    @Override
    public void examine(Examination exam) {
        NodeFacts own = exam.cluster().own().facts();
        if (own.conf() == null
                && own.ring() == null
                && exam.cluster().answers().size() == 1
                && !own.unknown().containsKey(NodeFacts.CONF)) {
            exam.report(Severity.NOTE, 0, "this machine is in no cluster")
                    .remedy("Make one by 'pvecm create', join one by 'pvecm add', or try one out.", "quorate up");
        }
    }
}
