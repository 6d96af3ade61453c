package org.quorate.diagnosis.check.quorum;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** With two_node both nodes can have quorum. */
public final class TwoNodeTrap extends Check {

    public TwoNodeTrap() {
        super("QR-QUORUM-006", Stage.RISK, "With two_node both nodes can have quorum", """
                After a cut each of the two nodes goes on, and only fencing that switches the other off prevents two
                writers. A watchdog does not, nor does /etc/pve. And after a loss of power one node alone waits for
                the other, unless wait_for_all is off, which is worse.
                """);
    }

    @Override
    public void examine(Examination exam) {
        NodeFacts own = exam.cluster().own().facts();
        Settings settings = own.settings();
        if (settings.number("quorum.two_node") == 0 || settings.number("quorum.auto_tie_breaker") != 0) {
            return;
        }
        List<String> traps = new ArrayList<>();
        if (own.tree() != null) {
            traps.add("after a cut both nodes write to /etc/pve, and the changes of one are lost");
        }
        if (settings.number("quorum.wait_for_all") == 0) {
            traps.add("without wait_for_all a node that was fenced starts with quorum, and fences the other");
        }
        if (settings.nodes().size() > 2) {
            traps.add("there are " + settings.nodes().size() + " nodes, and each has quorum alone");
        }
        exam.report(
                        traps.isEmpty() ? Severity.NOTE : Severity.WARNING,
                        0,
                        "with two_node both nodes keep their quorum after a cut")
                .because(
                        traps.isEmpty()
                                ? List.of("that is safe only with fencing that switches the other node off")
                                : traps)
                .remedy(
                        "Remove two_node, and get a third vote from any small machine. This tells how.",
                        "pvecm help qdevice setup");
    }
}
