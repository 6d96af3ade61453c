package org.quorate.diagnosis.check.client;

import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** A client does not read its messages. */
public final class DeafClient extends Check {
    private static final long MANY = 100;

    public DeafClient() {
        super("QR-CLIENT-001", Stage.SYMPTOM, "A client does not read its messages", """
                More than a hundred messages wait for a program that is in a group, and it has read none while the
                doctor watched. corosync keeps them until memory is full. Quorate cuts the client off at 64 MiB.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Ring ring = node.facts().ring();
            for (Ring.Client client : ring == null ? List.<Ring.Client>of() : ring.clients()) {
                if (client.queued() > MANY
                        && !(client.name().equals(Program.FILES) && exam.isExplained(Subject.files(node.id())))) {
                    exam.report(
                                    Severity.WARNING,
                                    node.id(),
                                    client.name() + " (process " + client.pid() + ") on " + node
                                            + " does not read its messages")
                            .because(client.queued() + " wait for it in the engine")
                            .remedy(
                                    "If it is paused, let it go on. Else restart it.",
                                    exam.commands().on(node.id(), "kill -CONT " + Math.max(2, client.pid())));
                }
            }
        }
    }
}
