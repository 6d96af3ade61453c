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

/** Reports a directory in /etc/pve/nodes that belongs to no node in the node list. */
public final class Ghost extends Check {

    public Ghost() {
        super("QR-JOIN-003", Stage.RISK, "The directory of a removed node still exists", """
                /etc/pve/nodes contains a directory for a node that is not in the node list. The Proxmox VE web
                interface shows it as a node with a question mark. Its guests cannot run until their configuration
                files are moved to another node.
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
                Draft draft = exam.report(
                                Severity.WARNING, 0, name + " is not a cluster member, but its directory still exists")
                        .because(directory + " exists and contains " + Words.count(guests, "guest"));
                if (guests > 0) {
                    draft.remedy(
                            "Move the guests' configuration files to the directory of a member,"
                                    + " then remove the old directory. This command lists the files.",
                            "find " + directory + " -name '*.conf'");
                } else {
                    draft.remedy(
                            "Remove the directory. This command first saves a copy in /root.",
                            "tar -czPf " + Words.quoted("/root/node-" + name + ".tar.gz") + ' ' + directory,
                            "rm -r " + directory);
                }
            }
        });
    }
}
