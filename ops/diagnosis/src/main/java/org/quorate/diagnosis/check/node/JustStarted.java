package org.quorate.diagnosis.check.node;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.check.svc.CrashLoop;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Notes that a node is starting or stopping, which suppresses the findings about its links and membership. */
public final class JustStarted extends Check {
    private static final long SETTLING_MS = 15_000;

    public JustStarted() {
        super("QR-NODE-001", Stage.TRANSITION, "A node is starting or stopping", """
                corosync on the node started, or left the cluster cleanly, less than 15 seconds ago, or systemd is
                starting or stopping it. Links and membership need a moment to settle, so the doctor does not report
                on them yet.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            boolean isYoung = isYoung(node, Program.ENGINE);
            boolean isChanging = isChanging(node, Unit.ENGINE) || (isAlive(node) && hasJustLeft(exam, node.id()));
            if ((isYoung || isChanging) && !isSettled(exam, node) && !CrashLoop.isIn(node)) {
                report(exam, node.id());
            } else if (isYoung || isChanging(node, Unit.FILES) || isYoung(node, Program.FILES)) {
                reportFiles(exam, node);
            }
        }
        for (Answer answer : exam.cluster().answers()) {
            if (answer.facts() == null
                    && hasJustLeft(exam, answer.id())
                    && !exam.cluster().isIn(answer.id())) {
                report(exam, answer.id());
            }
        }
    }

    private static void report(Examination exam, long id) {
        exam.report(Severity.NOTE, id, exam.cluster().title(id) + " is starting or stopping")
                .explains(Subject.node(id))
                .remedy(
                        "Run the doctor again in a few seconds.",
                        exam.commands().quorate("doctor"));
    }

    /**
     * Returns whether the process or the unit is running. Either counts, because the facts are collected at slightly
     * different times.
     */
    private static boolean isAlive(Node node) {
        return node.facts().program(Program.ENGINE).isPresent()
                || node.facts().unit(Unit.ENGINE).filter(Unit::isActive).isPresent();
    }

    private static boolean hasJustLeft(Examination exam, long id) {
        return exam.nodes().stream()
                .flatMap(node -> node.facts().recent(Event.Kind.RING, Duration.ofMillis(SETTLING_MS)).stream())
                .anyMatch(ring -> ring.cause().equals("leave") && ring.left().contains(id));
    }

    /** Returns whether systemd is starting or stopping the unit. A unit in a crash loop does not count. */
    private static boolean isChanging(Node node, String unit) {
        return node.facts()
                .unit(unit)
                .filter(each -> each.result().equals("success"))
                .filter(each -> each.state().endsWith("activating")
                        ? each.ageMs() < 2 * SETTLING_MS
                        : each.isActive() && each.ageMs() < 2000)
                .isPresent();
    }

    private static boolean isYoung(Node node, String program) {
        return node.facts()
                .program(program)
                .filter(each -> each.ageMs() < SETTLING_MS && !each.stopped())
                .isPresent();
    }

    private static boolean isSettled(Examination exam, Node node) {
        return node.facts().isQuorate()
                && node.facts().links().stream().allMatch(Link::connected)
                && exam.nodes().stream().allMatch(other -> sees(other, node.id()));
    }

    private static boolean sees(Node other, long id) {
        Ring ring = other.facts().ring();
        return ring == null
                || (ring.members().contains(id)
                        && ring.links().stream().allMatch(link -> link.node() != id || link.connected()));
    }

    private static void reportFiles(Examination exam, Node node) {
        Tree tree = node.facts().tree();
        boolean isInGroup = exam.nodes().stream()
                .flatMap(each -> Stream.ofNullable(each.facts().ring()))
                .allMatch(ring ->
                        ring.groups().getOrDefault(Ring.TREE_GROUP, List.of()).contains(node.id()));
        if (tree != null && !(tree.state() == Tree.State.WRITABLE && isInGroup)) {
            exam.report(Severity.NOTE, node.id(), "pmxcfs on " + node + " is starting or stopping")
                    .explains(Subject.files(node.id()))
                    .remedy(
                            "Run the doctor again in a few seconds.",
                            exam.commands().quorate("doctor"));
        }
    }
}
