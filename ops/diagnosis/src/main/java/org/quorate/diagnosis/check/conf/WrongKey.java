package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports nodes that have different authkeys. */
public final class WrongKey extends Check {

    public WrongKey() {
        super("QR-CONF-006", Stage.CONFIGURATION, "Nodes have different authkeys", """
                The fingerprints of the nodes' authkey files differ. A node drops packets that were sent with a
                different key, so the links are down although ping works.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Node> sound = exam.nodes().stream()
                .filter(node -> !exam.isExplained(Subject.conf(node.id())))
                .toList();
        for (Dissent dissent : Dissent.among(sound, WrongKey::fingerprint)) {
            Node node = dissent.node();
            exam.reportCause(node, node + " has a different authkey than " + dissent.model())
                    .because("the fingerprint of " + node.facts().written().text("totem.keyfile") + " is "
                            + dissent.value() + " on " + node.name() + ", but " + dissent.modelValue() + " on "
                            + dissent.model().name())
                    .explains(Subject.conf(node.id()))
                    .remedy(
                            "Copy the authkey from " + dissent.model().name() + ".",
                            exam.commands().takeKey(node, dissent.model()));
        }
    }

    private static String fingerprint(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? "" : conf.keyFingerprint();
    }
}
