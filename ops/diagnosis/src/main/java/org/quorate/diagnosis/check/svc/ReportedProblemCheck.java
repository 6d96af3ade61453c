package org.quorate.diagnosis.check.svc;

import java.util.List;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitFailure;
import org.quorate.host.ServiceProblem;

/** Reports the lasting problem that a running daemon has published. */
public final class ReportedProblemCheck extends HealthCheck {
    private static final long CONNECTING_MS = 15_000;
    private static final List<String> HAVE_OWN_CHECKS =
            List.of(SystemdUnitFacts.API, SystemdUnitFacts.DEVICE, "corosync-qnetd");

    public ReportedProblemCheck() {
        super("QR-SVC-007", DoctorCheckStage.SERVICE, "A running service reports a problem", """
                Quorate's daemons publish what keeps them from working in /run/quorate/problems, and withdraw it
                when it is over. pmxcfs does so when it cannot store changes, when its database was replaced or
                belongs to another cluster, when qnetd cannot write its witness record, and when it has been unable
                to connect to a running corosync for 15 seconds.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (SystemdUnitFacts unit : node.facts().units()) {
                ServiceFacts.of(node.facts())
                        .unit(unit.name())
                        .map(UnitDetails::problem)
                        .filter(problem ->
                                unit.isActive() && !problem.hasExited() && !HAVE_OWN_CHECKS.contains(unit.name()))
                        .filter(problem ->
                                !problem.code().equals(ServiceProblem.COROSYNC_UNREACHABLE) || isOverdue(node, problem))
                        .filter(problem -> !List.of(ServiceProblem.DISK_STALLED, ServiceProblem.NEWER_FILES_AWAITED)
                                .contains(problem.code()))
                        .ifPresent(problem -> report(exam, node, unit.name(), problem));
            }
        }
    }

    private static boolean isOverdue(RespondingNode node, UnitDetails.Problem problem) {
        return problem.ageMs() > CONNECTING_MS
                && node.facts().ring() != null
                && node.facts()
                        .program(ProcessFacts.ENGINE)
                        .filter(engine -> engine.ageMs() > CONNECTING_MS)
                        .isPresent();
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, String unit, UnitDetails.Problem problem) {
        boolean stillServes = List.of(
                        ServiceProblem.DATABASE_BEHIND,
                        ServiceProblem.DATABASE_REPLACED,
                        ServiceProblem.WITNESS_CANNOT_WRITE)
                .contains(problem.code());
        FindingBuilder finding = exam.report(
                        stillServes ? Severity.WARNING : Severity.FAILURE,
                        node.id(),
                        unit + " on " + node + " reports: " + problem.text())
                .because("it has had this problem (" + problem.code() + ") since "
                        + exam.when(node, node.facts().takenMs() - problem.ageMs()));
        if (!stillServes && UnitFailure.of(node, unit).isEmpty()) {
            finding.explains(AffectedComponent.unit(node.id(), unit));
        }
        if (problem.code().equals(ServiceProblem.COROSYNC_UNREACHABLE)) {
            finding.about(AffectedComponent.files(node.id()));
        }
        if (unit.equals(SystemdUnitFacts.FILES) && !stillServes) {
            finding.explains(AffectedComponent.files(node.id()));
        }
        String words = switch (problem.code()) {
            case ServiceProblem.DATABASE_REPLACED ->
                "Its next start uses the new file. To keep the current files, save them now with 'quorate fs backup FILE'.";
            case ServiceProblem.FOREIGN_CLUSTER ->
                "Decide which cluster the node belongs to, and correct corosync.conf or replace the database.";
            case ServiceProblem.WITNESS_CANNOT_WRITE ->
                "Check the disk of /var/lib/corosync-qnetd on the qnetd host. Until then, a node that boots alone waits for its peer.";
            case ServiceProblem.STATUS_SERVICE_FAILED -> "Look for a second pmxcfs on that node.";
            default -> "Remove the cause; the service tries again by itself.";
        };
        finding.suggestFix(
                words + " This command shows its log.",
                FixSteps.journal(unit, 100).on(node.id()));
    }
}
