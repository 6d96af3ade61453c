package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes that use different UDP ports for a link. */
public final class PortMismatchCheck extends HealthCheck {

    public PortMismatchCheck() {
        super("QR-CONF-007", DoctorCheckStage.CONFIGURATION, "Nodes use different ports", """
                Each node sends to the same UDP port that it listens on, so the port must be the same on all nodes.
                The port is mcastport or, by default, 5405 plus the link number.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (NodeMismatch nodeMismatch : NodeMismatch.aboutConf(exam, PortMismatchCheck::ports)) {
            CorosyncSettings own = nodeMismatch.node().facts().written();
            CorosyncSettings model = nodeMismatch.model().facts().written();
            if (own.links().equals(model.links())) {
                FindingBuilder findingBuilder = nodeMismatch.blameConf(exam, AffectedComponent.Setting.PORT, "port");
                own.links().stream()
                        .filter(link -> own.port(link) != model.port(link))
                        .forEach(link -> findingBuilder.explains(
                                AffectedComponent.link(nodeMismatch.node().id(), link)));
            }
        }
    }

    private static String ports(CorosyncSettings conf) {
        return TextFormatting.all(conf.links().stream()
                .map(link -> conf.port(link) + " on link " + link)
                .toList());
    }
}
