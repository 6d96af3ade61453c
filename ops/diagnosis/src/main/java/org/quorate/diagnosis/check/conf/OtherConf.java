package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Reports nodes whose corosync.conf files differ in a key that must be the same everywhere. */
public final class OtherConf extends Check {

    public OtherConf() {
        super("QR-CONF-010", Stage.CONFIGURATION, "Nodes have different corosync.conf files", """
                config_version, or another key in the totem or quorum section, differs between the nodes. If
                corosync starts with a lower config_version than the cluster has, it exits immediately, and with a
                success status. Keys in the logging and system sections may differ.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Dissent whole : Dissent.aboutConf(exam, conf -> conf.shared().toString())) {
            Settings own = whole.node().facts().written();
            Settings model = whole.model().facts().written();
            List<String> keys = own.differences(model);
            new Dissent(whole.node(), own.quote(keys), whole.model(), model.quote(keys))
                    .blameConf(
                            exam,
                            keys.contains("totem.config_version") ? "config_version" : "value of " + keys.getFirst());
        }
    }
}
