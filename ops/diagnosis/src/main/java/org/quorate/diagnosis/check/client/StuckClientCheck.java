package org.quorate.diagnosis.check.client;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a CPG client that has stopped reading its messages. */
public final class StuckClientCheck extends HealthCheck {
    private static final long MANY = 100;

    public StuckClientCheck() {
        super("QR-CLIENT-001", DoctorCheckStage.SYMPTOM, "A corosync client is not reading its messages", """
                More than 100 messages are queued for a program that has joined a process group, and it read none of
                them while the doctor watched. corosync queues messages until memory is full. Quorate disconnects
                the client when the queue reaches 64 MiB.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            RingFacts ring = node.facts().ring();
            for (RingFacts.Client client : ring == null ? List.<RingFacts.Client>of() : ring.clients()) {
                if (client.queued() > MANY) {
                    FindingBuilder finding = exam.report(
                                    Severity.WARNING,
                                    node.id(),
                                    client.name() + " (process " + client.pid() + ") on " + node
                                            + " is not reading its messages")
                            .because(client.queued() + " messages are queued for it in corosync");
                    if (client.name().equals(ProcessFacts.FILES)) {
                        finding.about(Part.FILES_CLIENT.of(node.id()));
                    }
                    finding.suggestFix(
                            "If the process is paused, resume it with this command. Otherwise restart it.",
                            change("kill -CONT " + Math.max(2, client.pid())).on(node.id()));
                }
            }
        }
    }
}
