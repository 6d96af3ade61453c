package org.quorate.diagnosis;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.health.Malfunction;
import org.quorate.diagnosis.health.NodeVerification;

/** Decides whether a cluster works well enough to take a node out. Warnings about mere risks do not count. */
public final class ClusterVerification {
    private static final Pattern SHARED_KEY =
            Pattern.compile("cluster_name|transport|secauth|crypto_(cipher|hash)|mcastport|nodelist");

    private ClusterVerification() {}

    /** Returns a sentence for each failure, each malfunction, and each node whose facts are missing. */
    public static List<String> faults(ClusterFacts cluster) {
        // No change that is in progress may excuse a fault, least of all the rolling operation that asks.
        List<HealthCheck> checks = Doctor.checks().stream()
                .filter(check -> check.stage() != DoctorCheckStage.TRANSITION)
                .toList();
        DoctorCheckContext.Result result = DoctorCheckContext.run(checks, cluster, false, ZoneId.systemDefault());
        List<String> faults = new ArrayList<>(result.failures());
        result.findings().stream()
                .filter(finding -> finding.severity() == Severity.FAILURE)
                .forEach(finding -> faults.add(finding.headline() + " (" + finding.code() + "); see 'quorate doctor'"));
        cluster.answers().stream()
                .filter(answer -> !NodeVerification.isPossible(answer) && !cluster.isOff(answer.id()))
                .forEach(answer -> faults.add("the doctor lacks facts about " + cluster.title(answer.id())
                        + (answer.failure().isEmpty() ? "" : ": " + answer.failure())));
        for (RespondingNode node : cluster.nodes()) {
            NodeVerification.malfunctions(cluster, node).stream()
                    .filter(malfunction -> !(awaitsRestart(malfunction, node.id()) && couldRejoin(node.facts())))
                    .forEach(malfunction -> faults.add(malfunction.headline()));
        }
        return faults.stream().map(TextFormatting::printable).toList();
    }

    /** Returns whether the node's file has the running values of the settings that all members must share. */
    private static boolean couldRejoin(NodeFacts facts) {
        return !facts.written().nodes().isEmpty()
                && facts.written().differences(facts.settings()).stream().noneMatch(SHARED_KEY.asPredicate());
    }

    /** A corosync.conf that is not in force yet is a common reason for a rolling restart. */
    private static boolean awaitsRestart(Malfunction malfunction, long id) {
        return malfunction
                .explainedBy()
                .containsAll(List.of(
                        AffectedComponent.Part.CONF_IN_FORCE.of(id), AffectedComponent.Part.CONSISTENCY.of(id)));
    }
}
