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

/** Reports a node whose running configuration differs from its corosync.conf. */
public final class NotLoaded extends Check {
    /** Matches the keys that a reload cannot change. */
    private static final Pattern FIXED = Pattern.compile(
            "totem\\.(transport|cluster_name|ip_version|netmtu|interface\\.\\d\\.mcast.*)|quorum\\.provider");

    public NotLoaded() {
        super("QR-CONF-011", Stage.CONFIGURATION, "The running configuration differs from corosync.conf", """
                corosync.conf was changed, but corosync has not reloaded it or cannot apply the change while it
                runs. The change takes effect at the next restart, possibly on that node alone.
                'quorate config diff' shows which changes a reload can apply.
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
                                node, "the running configuration of " + node + " differs from its corosync.conf")
                        .because("the file has " + written.quote(keys) + ", but corosync is using "
                                + ring.settings().quote(keys))
                        .explains(Subject.conf(node.id()));
                if (exam.isOut(node.id())) {
                    draft.remedy(
                            "If the file is correct, restart corosync to load it.",
                            exam.commands().engine("restart", node));
                } else if (keys.stream().anyMatch(FIXED.asMatchPredicate())) {
                    draft.remedy("Stop HA, then restart corosync on all nodes at the same time."
                            + " A node that is restarted alone would be isolated.");
                } else {
                    draft.remedy(
                            "If the file is correct, reload it.",
                            exam.commands().on(node.id(), exam.commands().quorate("cfgtool -R")));
                }
            }
        }
    }
}
