package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Reports nodes that use different transports. */
public final class OtherTransport extends Check {

    public OtherTransport() {
        super("QR-CONF-004", Stage.CONFIGURATION, "Nodes use different transports", """
                The transports knet, udpu and udp are not compatible with each other. All nodes must use the same
                one.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Dissent.aboutConf(exam, conf -> "transport " + conf.text("totem.transport"))
                .forEach(each -> each.blameConf(exam, "transport"));
    }
}
