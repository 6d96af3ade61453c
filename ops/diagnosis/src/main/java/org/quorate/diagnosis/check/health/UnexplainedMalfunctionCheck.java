package org.quorate.diagnosis.check.health;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.health.Malfunction;
import org.quorate.diagnosis.health.NodeVerification;

/** Reports each function of a node that fails, which is a finding of its own only if no cause is found. */
public final class UnexplainedMalfunctionCheck extends HealthCheck {
    /** The probes do not all run at the same moment, so their results can contradict each other this soon after a new ring. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    public UnexplainedMalfunctionCheck() {
        super("QR-HEALTH-001", DoctorCheckStage.VERIFICATION, "A function of a node fails for an unknown reason", """
            The doctor verifies on each node that it is a member, that its links and votes work, that it runs with the cluster's
            configuration, that /etc/pve is replicated and writable, that its port answers, and that no unit is failing. One of
            these fails, and no check has found a cause. The finding has the evidence, and the last errors of the service in question.
            """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        // Both ends of a link see the same fault.
        Set<Set<AffectedComponent>> reported = new HashSet<>();
        for (NodeQueryResult answer : exam.cluster().answers()) {
            long id = answer.id();
            for (Malfunction malfunction : exam.cluster()
                    .node(id)
                    .map(node -> NodeVerification.malfunctions(exam.cluster(), node))
                    .orElseGet(() -> NodeVerification.malfunctionsFromOutside(exam.cluster(), id))) {
                if (reported.add(Set.copyOf(malfunction.explainedBy()))) {
                    report(exam, id, malfunction);
                }
            }
        }
    }

    private static void report(DoctorCheckContext exam, long id, Malfunction malfunction) {
        AffectedComponent function = Part.FUNCTION.of(id, malfunction.headline());
        malfunction.explainedBy().forEach(cause -> exam.dependency(cause, function));
        if (exam.nodes().stream()
                .anyMatch(each ->
                        !each.facts().recent(LoggedEvent.Kind.RING, SETTLING).isEmpty())) {
            exam.report(Severity.NOTE, id, malfunction.headline())
                    .about(function)
                    .because(malfunction.evidence())
                    .because("the membership has only just changed")
                    .suggestFix("Run the doctor again in a few seconds.");
            return;
        }
        FindingBuilder finding = exam.report(malfunction.severity(), id, malfunction.headline())
                .about(function)
                .because(malfunction.evidence());
        exam.cluster()
                .node(id)
                .flatMap(node -> ServiceFacts.of(node.facts()).unit(malfunction.unit()))
                .ifPresent(unit -> {
                    unit.lastWords().forEach(line -> finding.because(malfunction.unit() + " has logged: " + line));
                    unit.dropIns().forEach(file -> finding.because("its unit is changed by " + file));
                });
        finding.suggestFix(
                "The cause is unknown. This command shows what the service has logged;"
                        + " 'quorate report' collects everything for a bug report.",
                exam.commands().log(id, malfunction.unit(), 50));
    }
}
