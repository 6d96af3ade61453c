package org.quorate.diagnosis.check.conf;

import java.util.List;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Nodes have different keys. */
public final class WrongKey extends Check {

    public WrongKey() {
        super("QR-CONF-006", Stage.CONFIGURATION, "Nodes have different keys", """
                The fingerprints of the nodes' authkey files differ. Packets with another key are dropped, so the
                links are down although ping works.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Node> sound = exam.nodes().stream()
                .filter(node -> !exam.isExplained(Subject.conf(node.id())))
                .toList();
        for (Dissent dissent : Dissent.among(sound, WrongKey::fingerprint)) {
            Node node = dissent.node();
            exam.reportCause(node, node + " has another key than " + dissent.model())
                    .because("the fingerprint of " + node.facts().written().text("totem.keyfile") + " is "
                            + dissent.value() + " there, and " + dissent.modelValue() + " on "
                            + dissent.model().name())
                    .explains(Subject.conf(node.id()))
                    .remedy(
                            "Give it the key of " + dissent.model().name() + ".",
                            exam.commands().takeKey(node, dissent.model()));
        }
    }

    private static String fingerprint(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? "" : conf.keyFingerprint();
    }
}
