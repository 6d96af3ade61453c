package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes that use different transports. */
public final class TransportMismatchCheck extends HealthCheck {

    public TransportMismatchCheck() {
        super("QR-CONF-004", DoctorCheckStage.CONFIGURATION, "Nodes use different transports", """
                The transports knet, udpu and udp are not compatible with each other. All nodes must use the same
                one.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        NodeMismatch.aboutConf(exam, conf -> "transport " + conf.text("totem.transport"))
                .forEach(each -> each.blameConf(exam, AffectedComponent.Setting.TRANSPORT, "transport"));
    }
}
