package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes whose corosync.conf files differ in a key that must be the same everywhere. */
public final class ConfigMismatchCheck extends HealthCheck {

    public ConfigMismatchCheck() {
        super("QR-CONF-010", DoctorCheckStage.CONFIGURATION, "Nodes have different corosync.conf files", """
                config_version, or another key in the totem or quorum section, differs between the nodes. If
                corosync starts with a lower config_version than the cluster has, it exits immediately, and with a
                success status. Keys in the logging and system sections may differ.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (NodeMismatch whole :
                NodeMismatch.aboutConf(exam, conf -> conf.shared().toString())) {
            CorosyncSettings own = whole.node().facts().written();
            CorosyncSettings model = whole.model().facts().written();
            List<String> keys = own.differences(model);
            new NodeMismatch(
                            whole.node(),
                            own.quote(keys, model),
                            whole.model(),
                            model.quote(keys, own),
                            whole.agreeing())
                    .blameConf(
                            exam,
                            AffectedComponent.Setting.ALL,
                            keys.contains("totem.config_version") ? "config_version" : "value of " + keys.getFirst());
        }
    }
}
