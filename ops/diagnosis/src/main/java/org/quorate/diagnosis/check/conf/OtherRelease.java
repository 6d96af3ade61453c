package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Nodes run different releases. */
public final class OtherRelease extends Check {

    public OtherRelease() {
        super("QR-CONF-015", Stage.RISK, "Nodes run different releases", """
                Releases of Quorate work with each other and with corosync, so this is no fault. It may be an
                upgrade that was not finished.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Dissent> others = Dissent.among(exam.nodes(), node -> node.facts().version());
        if (!others.isEmpty()) {
            exam.report(Severity.NOTE, 0, "the nodes have different releases of Quorate")
                    .because(others.stream()
                            .map(each -> each.node().name() + " has " + each.value() + ", "
                                    + each.model().name() + " has " + each.modelValue())
                            .toList())
                    .remedy("Upgrade one node after the other.");
        }
    }
}
