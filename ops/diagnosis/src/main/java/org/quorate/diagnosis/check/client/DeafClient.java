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

/** Reports a CPG client that has stopped reading its messages. */
public final class DeafClient extends Check {
    private static final long MANY = 100;

    public DeafClient() {
        super("QR-CLIENT-001", Stage.SYMPTOM, "A corosync client is not reading its messages", """
                More than 100 messages are queued for a program that has joined a process group, and it read none of
                them while the doctor watched. corosync queues messages until memory is full. Quorate disconnects
                the client when the queue reaches 64 MiB.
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
                                            + " is not reading its messages")
                            .because(client.queued() + " messages are queued for it in corosync")
                            .remedy(
                                    "If the process is paused, resume it with this command. Otherwise restart it.",
                                    exam.commands().on(node.id(), "kill -CONT " + Math.max(2, client.pid())));
                }
            }
        }
    }
}
