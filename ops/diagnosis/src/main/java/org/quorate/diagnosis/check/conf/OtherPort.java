package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports nodes that use different UDP ports for a link. */
public final class OtherPort extends Check {

    public OtherPort() {
        super("QR-CONF-007", Stage.CONFIGURATION, "Nodes use different ports", """
                Each node sends to the same UDP port that it listens on, so the port must be the same on all nodes.
                The port is mcastport or, by default, 5405 plus the link number.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Dissent dissent : Dissent.aboutConf(exam, OtherPort::ports)) {
            Settings own = dissent.node().facts().written();
            Settings model = dissent.model().facts().written();
            if (own.links().equals(model.links())) {
                Draft draft = dissent.blameConf(exam, "port");
                own.links().stream()
                        .filter(link -> own.port(link) != model.port(link))
                        .forEach(link ->
                                draft.explains(Subject.link(dissent.node().id(), link)));
            }
        }
    }

    private static String ports(Settings conf) {
        return Words.all(conf.links().stream()
                .map(link -> conf.port(link) + " on link " + link)
                .toList());
    }
}
