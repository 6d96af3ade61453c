package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Notes that the nodes run different releases of Quorate. */
public final class OtherRelease extends Check {

    public OtherRelease() {
        super("QR-CONF-015", Stage.RISK, "Nodes run different releases", """
                Releases of Quorate work with each other and with corosync, so this is not a fault. It may mean that
                a rolling upgrade was not finished.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Dissent> others = Dissent.among(exam.nodes(), node -> node.facts().version());
        if (!others.isEmpty()) {
            exam.report(Severity.NOTE, 0, "the nodes run different releases of Quorate")
                    .because(others.stream()
                            .map(each -> each.node().name() + " has " + each.value() + ", "
                                    + each.model().name() + " has " + each.modelValue())
                            .toList())
                    .remedy("Finish the rolling upgrade, one node at a time.");
        }
    }
}
