package org.quorate.diagnosis.check.conf;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** An engine does not run with its corosync.conf. */
public final class NotLoaded extends Check {
    /** What takes a restart. */
    private static final Pattern FIXED = Pattern.compile(
            "totem\\.(transport|cluster_name|ip_version|netmtu|interface\\.\\d\\.mcast.*)|quorum\\.provider");

    public NotLoaded() {
        super("QR-CONF-011", Stage.CONFIGURATION, "An engine does not run with its corosync.conf", """
                The file was changed, and the engine has not read it, or cannot take the change while it runs. It
                would at its next start, perhaps as the only one. 'quorate config diff' tells what a reload can do.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Ring ring = node.facts().ring();
            Settings written = node.facts().written();
            if (ring == null || written.nodes().isEmpty() || exam.isExplained(Subject.conf(node.id()))) {
                continue;
            }
            List<String> keys = written.differences(ring.settings());
            if (!keys.isEmpty()) {
                Draft draft = exam.reportCause(
                                node, "the engine of " + node + " does not run with what its corosync.conf says")
                        .because("the file has " + written.quote(keys) + ", the engine "
                                + ring.settings().quote(keys))
                        .explains(Subject.conf(node.id()));
                if (exam.isOut(node.id())) {
                    draft.remedy(
                            "If the file is right, have it read.",
                            exam.commands().engine("restart", node));
                } else if (keys.stream().anyMatch(FIXED.asMatchPredicate())) {
                    draft.remedy(
                            "That takes a restart of all engines together, for the first would be alone. Stop HA before.");
                } else {
                    draft.remedy(
                            "If the file is right, have it read.",
                            exam.commands().on(node.id(), exam.commands().quorate("cfgtool -R")));
                }
            }
        }
    }
}
