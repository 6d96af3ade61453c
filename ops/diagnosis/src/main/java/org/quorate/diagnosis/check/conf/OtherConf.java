package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Nodes have different corosync.conf files. */
public final class OtherConf extends Check {

    public OtherConf() {
        super("QR-CONF-010", Stage.CONFIGURATION, "Nodes have different corosync.conf files", """
                A key of the sections totem or quorum, or config_version, differs. An engine that starts with a
                lower version than the ring has ends at once, "successfully". Keys of the log and the system may
                differ.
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
