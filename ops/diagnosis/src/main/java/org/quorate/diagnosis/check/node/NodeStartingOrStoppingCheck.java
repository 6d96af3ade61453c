package org.quorate.diagnosis.check.node;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.check.svc.CrashLoopCheck;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitFailure;

/** Notes that a node is starting or stopping, which suppresses the findings about its links and membership. */
public final class NodeStartingOrStoppingCheck extends HealthCheck {
    private static final long SETTLING_MS = 15_000;

    public NodeStartingOrStoppingCheck() {
        super("QR-NODE-001", DoctorCheckStage.TRANSITION, "A node is starting or stopping", """
                corosync on the node started, or left the cluster cleanly, less than 15 seconds ago, or systemd is
                starting or stopping it. Links and membership need a moment to settle, so the doctor does not report
                on them yet. A service that fails again and again does not count as starting.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            boolean isYoung = isYoung(node, ProcessFacts.ENGINE);
            boolean isChanging =
                    isChanging(node, SystemdUnitFacts.ENGINE) || (isAlive(node) && hasJustLeft(exam, node.id()));
            if ((isYoung || isChanging)
                    && !isSettled(exam, node)
                    && !CrashLoopCheck.isIn(node)
                    && UnitFailure.of(node, SystemdUnitFacts.ENGINE).isEmpty()) {
                report(exam, node.id());
            } else if (isYoung || isChanging(node, SystemdUnitFacts.FILES) || isYoung(node, ProcessFacts.FILES)) {
                reportFiles(exam, node);
            }
        }
        for (NodeQueryResult nodeQueryResult : exam.cluster().answers()) {
            if (nodeQueryResult.facts() == null
                    && hasJustLeft(exam, nodeQueryResult.id())
                    && !exam.cluster().isIn(nodeQueryResult.id())) {
                report(exam, nodeQueryResult.id());
            }
        }
    }

    private static void report(DoctorCheckContext exam, long id) {
        exam.report(Severity.NOTE, id, exam.cluster().title(id) + " is starting or stopping")
                .explains(AffectedComponent.node(id))
                .explains(AffectedComponent.unit(id, SystemdUnitFacts.ENGINE))
                .suggestFix("Run the doctor again in a few seconds.", FixSteps.DOCTOR);
    }

    /**
     * Returns whether the process or the unit is running. Either counts, because the facts are collected at slightly
     * different times.
     */
    private static boolean isAlive(RespondingNode node) {
        return node.facts().program(ProcessFacts.ENGINE).isPresent()
                || node.facts()
                        .unit(SystemdUnitFacts.ENGINE)
                        .filter(SystemdUnitFacts::isActive)
                        .isPresent();
    }

    private static boolean hasJustLeft(DoctorCheckContext exam, long id) {
        return exam.nodes().stream()
                .flatMap(node -> node.facts().recent(LoggedEvent.Kind.RING, Duration.ofMillis(SETTLING_MS)).stream())
                .anyMatch(ring -> ring.cause().equals("leave") && ring.left().contains(id));
    }

    /** Returns whether systemd is starting or stopping the unit. A unit in a crash loop does not count. */
    private static boolean isChanging(RespondingNode node, String unit) {
        return node.facts()
                .unit(unit)
                .filter(each -> each.result().equals("success"))
                .filter(each -> each.state().endsWith("activating")
                        ? each.ageMs() < 2 * SETTLING_MS
                        : each.isActive() && each.ageMs() < 2000)
                .isPresent();
    }

    private static boolean isYoung(RespondingNode node, String program) {
        return node.facts()
                .program(program)
                .filter(each -> each.ageMs() < SETTLING_MS && !each.stopped())
                .isPresent();
    }

    private static boolean isSettled(DoctorCheckContext exam, RespondingNode node) {
        return node.facts().isQuorate()
                && node.facts().links().stream().allMatch(LinkFacts::connected)
                && exam.nodes().stream().allMatch(other -> sees(other, node.id()));
    }

    private static boolean sees(RespondingNode other, long id) {
        RingFacts ring = other.facts().ring();
        return ring == null
                || (ring.members().contains(id)
                        && ring.links().stream().allMatch(link -> link.node() != id || link.connected()));
    }

    private static void reportFiles(DoctorCheckContext exam, RespondingNode node) {
        PmxcfsFacts pmxcfsFacts = node.facts().tree();
        boolean isInGroup = exam.nodes().stream()
                .flatMap(each -> Stream.ofNullable(each.facts().ring()))
                .allMatch(ring -> ring.groups()
                        .getOrDefault(RingFacts.TREE_GROUP, List.of())
                        .contains(node.id()));
        if (pmxcfsFacts != null
                && UnitFailure.of(node, SystemdUnitFacts.FILES).isEmpty()
                && !(pmxcfsFacts.state() == PmxcfsFacts.State.WRITABLE && isInGroup)) {
            exam.report(Severity.NOTE, node.id(), "pmxcfs on " + node + " is starting or stopping")
                    .explains(AffectedComponent.files(node.id()))
                    .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.FILES))
                    .suggestFix("Run the doctor again in a few seconds.", FixSteps.DOCTOR);
        }
    }
}
