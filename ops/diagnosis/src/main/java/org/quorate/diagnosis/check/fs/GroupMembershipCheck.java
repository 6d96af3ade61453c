package org.quorate.diagnosis.check.fs;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a replicating pmxcfs that a member does not see in both process groups. */
public final class GroupMembershipCheck extends HealthCheck {
    private static final long SETTLING_MS = 15_000;

    public GroupMembershipCheck() {
        super("QR-FS-008", DoctorCheckStage.SYMPTOM, "A member does not see pmxcfs in its process groups", """
                pmxcfs uses one process group for files, and one for the status of nodes. A node that is missing from the second is
                shown as offline although it works. If only some members miss it in a group, their corosync has lost track of the
                group.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            boolean isSettled = node.facts()
                    .program(ProcessFacts.FILES)
                    .filter(files -> files.ageMs() > SETTLING_MS)
                    .isPresent();
            if (!isSettled || SharedTree.on(node).isEmpty()) {
                continue;
            }
            for (String group : List.of(RingFacts.TREE_GROUP, RingFacts.STATUS_GROUP)) {
                List<String> missing = exam.nodes().stream()
                        .filter(other -> misses(other, node, group))
                        .map(RespondingNode::name)
                        .toList();
                if (!missing.isEmpty()) {
                    exam.report(
                                    group.equals(RingFacts.TREE_GROUP) ? Severity.FAILURE : Severity.WARNING,
                                    node.id(),
                                    "pmxcfs on " + node + " is missing from the process group " + group)
                            .because("it is not a member according to corosync on " + TextFormatting.all(missing))
                            .about(Part.CONSISTENCY.of(node.id()))
                            .onlyWhenSettled()
                            .suggestFix(
                                    "If this persists, restart pmxcfs there, so that it joins again.",
                                    FixSteps.RESTART_PMXCFS.on(node.id()));
                    break;
                }
            }
        }
    }

    /** Views of different rings were taken at different times, or in different partitions. */
    private static boolean misses(RespondingNode other, RespondingNode node, String group) {
        RingFacts ring = other.facts().ring();
        List<Long> members = ring == null ? null : ring.groups().get(group);
        return ring != null
                && members != null
                && ring.id().equals(Objects.requireNonNull(node.facts().ring()).id())
                && !members.contains(node.id());
    }
}
