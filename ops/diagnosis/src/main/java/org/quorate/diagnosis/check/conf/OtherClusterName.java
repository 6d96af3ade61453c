package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Reports nodes that have different cluster names. */
public final class OtherClusterName extends Check {

    public OtherClusterName() {
        super("QR-CONF-008", Stage.CONFIGURATION, "Nodes have different cluster names", """
                With the udp transport, the multicast address is derived from the cluster name, so the nodes cannot
                find each other. With knet they do form a membership, but pmxcfs and the QDevice treat the node as a
                member of another cluster.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Dissent.aboutConf(exam, conf -> "the name '" + conf.text("totem.cluster_name") + '\'')
                .forEach(each -> each.blameConf(exam, "cluster_name"));
    }
}
