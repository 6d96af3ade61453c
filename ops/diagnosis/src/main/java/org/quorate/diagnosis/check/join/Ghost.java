package org.quorate.diagnosis.check.join;

import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** A removed node has left its directory. */
public final class Ghost extends Check {

    public Ghost() {
        super("QR-JOIN-003", Stage.RISK, "A removed node has left its directory", """
                /etc/pve/nodes has a directory of a node that is not in the node list. Proxmox's page shows it as a
                node with a question mark. Guests in it run nowhere until their files are moved.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Tree tree = exam.cluster().own().facts().tree();
        if (tree == null || tree.settings().nodes().isEmpty() || exam.isInTransition()) {
            return;
        }
        Set<String> listed =
                tree.settings().nodes().stream().map(Settings.Listed::name).collect(Collectors.toSet());
        tree.guests().forEach((name, guests) -> {
            if (!listed.contains(name)) {
                String directory = Words.quoted(tree.mount() + "/nodes/" + name);
                Draft draft = exam.report(Severity.WARNING, 0, name + " is no member, and still has its directory")
                        .because(directory + " is there, with " + Words.count(guests, "guest"));
                if (guests > 0) {
                    draft.remedy(
                            "Move the guests' files to a member's directory, then remove it. This lists them.",
                            "find " + directory + " -name '*.conf'");
                } else {
                    draft.remedy(
                            "Remove it. This keeps a copy in root's home.",
                            "tar -czPf " + Words.quoted("/root/node-" + name + ".tar.gz") + ' ' + directory,
                            "rm -r " + directory);
                }
            }
        });
    }
}
