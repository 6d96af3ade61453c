package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Nodes have different cluster names. */
public final class OtherClusterName extends Check {

    public OtherClusterName() {
        super("QR-CONF-008", Stage.CONFIGURATION, "Nodes have different cluster names", """
                With the transport udp the multicast address is made of the name, so the nodes do not meet. With
                knet they do, but the file system and the quorum device take the node for one of another cluster.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Dissent.aboutConf(exam, conf -> "the name '" + conf.text("totem.cluster_name") + '\'')
                .forEach(each -> each.blameConf(exam, "cluster_name"));
    }
}
