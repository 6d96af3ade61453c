package org.quorate.diagnosis.check.ha;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaClusterState.Service;
import org.quorate.diagnosis.fact.HaLocalFacts.Complaint;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.ServiceIds;

/** Reports what an HA daemon keeps logging, whatever it is. */
public final class ManagerComplaintCheck extends HealthCheck {

    private static final long LASTING_MS = 5000;

    /** A round or the default interval of a check, and that check's timeout. */
    private static final long CURRENT_MS = 15_000;

    public ManagerComplaintCheck() {
        super("QR-HA-031", DoctorCheckStage.VERIFICATION, "An HA daemon keeps logging an error", """
                The manager or the guard of a node has logged the same warning or error for at least five seconds, and
                again in its last round. That shows a health check that has begun to fail, and faults for which the
                doctor has no check. The finding quotes the line.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (RespondingNode node : exam.nodes()) {
            Set<Optional<Service>> reported = new HashSet<>();
            for (Complaint line : node.facts().haLocal().complaints()) {
                if (line.ageMs() < CURRENT_MS && line.spanMs() >= LASTING_MS && !ha.isOutdated(line)) {
                    Optional<Service> service = ha.state().services().stream()
                            .filter(each -> line.mentions(each.id())
                                    || node.facts()
                                            .haLocal()
                                            .instance(each.id())
                                            .filter(own -> line.mentions(ServiceIds.UNIT_TYPE + ':' + own.unit())
                                                    && !own.unit().isEmpty())
                                            .isPresent())
                            .findFirst();
                    if (service.filter(Service::isInTrouble).isEmpty() && reported.add(service)) {
                        report(exam, ha, node, line, service);
                    }
                }
            }
        }
    }

    private static void report(
            DoctorCheckContext exam, HaOverview ha, RespondingNode node, Complaint line, Optional<Service> service) {
        AffectedComponent log = Part.FUNCTION.of(node.id(), line.text());
        exam.dependency(AffectedComponent.haMaster(), log);
        for (HaClusterState.Node each : ha.state().nodes()) {
            if (each.name().equals(node.name()) || line.text().contains(each.name())) {
                exam.dependency(Part.HA_LRM.of(ha.id(each.name())), log);
                exam.dependency(Part.HA_FENCING.of(ha.id(each.name())), log);
            }
        }
        if (service.isPresent()) {
            exam.dependency(AffectedComponent.haService(service.get().id()), log);
            exam.dependency(AffectedComponent.haStart(node.id(), service.get().id()), log);
        }
        exam.report(Severity.WARNING, node.id(), "HA on " + node + " keeps logging: " + line.text())
                .because("it has done so since "
                        + exam.when(node, node.facts().takenMs() - line.ageMs() - line.spanMs()))
                .infers(log)
                .suggestFix(
                        "This command shows more.",
                        new HaFixCommands(ha)
                                .journal(node.name(), service.map(Service::id).orElse("")));
    }
}
