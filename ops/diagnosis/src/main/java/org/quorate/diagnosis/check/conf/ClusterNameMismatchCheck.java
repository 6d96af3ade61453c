package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes that have different cluster names. */
public final class ClusterNameMismatchCheck extends HealthCheck {

    public ClusterNameMismatchCheck() {
        super("QR-CONF-008", DoctorCheckStage.CONFIGURATION, "Nodes have different cluster names", """
                With the udp transport, the multicast address is derived from the cluster name, so the nodes cannot
                find each other. With knet they do form a membership, but pmxcfs and the QDevice treat the node as a
                member of another cluster.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        NodeMismatch.aboutConf(exam, conf -> "the name '" + conf.text("totem.cluster_name") + '\'')
                .forEach(each -> each.blameConf(exam, AffectedComponent.Setting.CLUSTER_NAME, "cluster_name"));
    }
}
