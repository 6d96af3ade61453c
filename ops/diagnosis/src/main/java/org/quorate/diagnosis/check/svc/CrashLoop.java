package org.quorate.diagnosis.check.svc;

import java.time.Duration;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports that corosync is in a crash loop. */
public final class CrashLoop extends Check {
    private static final Duration LATELY = Duration.ofMinutes(2);
    private static final int OFTEN = 3;

    public CrashLoop() {
        super("QR-SVC-004", Stage.SERVICE, "corosync is in a crash loop", """
                corosync has started three times within two minutes without a clean stop. It keeps exiting or being
                killed, and systemd keeps restarting it. Each restart causes two membership changes on the other
                nodes.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            if (isIn(node)) {
                Draft draft = exam.report(Severity.FAILURE, node.id(), "corosync on " + node + " is in a crash loop")
                        .because("it has started "
                                + node.facts()
                                        .recent(Event.Kind.STARTED, LATELY)
                                        .size() + " times in two minutes")
                        .explains(Subject.node(node.id()));
                node.facts().recent(Event.Kind.PROBLEM, LATELY).stream()
                        .reduce((_, later) -> later)
                        .ifPresent(last -> draft.because("its last warning or error: " + last.text()));
                draft.remedy(
                        "Check its log to find out why it exits.",
                        exam.cluster().practice() != null
                                ? exam.commands().quorate("logs " + node.id())
                                : exam.commands().on(node.id(), "journalctl -u corosync -n 100 --no-pager"));
            }
        }
    }

    /** Returns whether corosync is in a crash loop on the node. */
    public static boolean isIn(Node node) {
        return node.facts().recent(Event.Kind.STARTED, LATELY).size()
                        - node.facts().recent(Event.Kind.STOPPED, LATELY).size()
                >= OFTEN;
    }
}
