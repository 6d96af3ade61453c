package org.quorate.diagnosis.check.svc;

import static org.quorate.diagnosis.finding.FixSteps.read;

import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports a corosync or pmxcfs that was started by hand while its unit is down. */
public final class UnmanagedDaemonCheck extends HealthCheck {
    private static final long SETTLING_MS = 3000;

    public UnmanagedDaemonCheck() {
        super("QR-SVC-011", DoctorCheckStage.RISK, "A daemon runs outside its systemd unit", """
                corosync or pmxcfs was started by hand. systemd does not restart it if it fails, and does not stop
                it in order at a shutdown. Its unit cannot start while it runs.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (ProcessFacts process : node.facts().programs()) {
                boolean isCorosync = process.name().equals(ProcessFacts.ENGINE);
                String name = isCorosync ? SystemdUnitFacts.ENGINE : SystemdUnitFacts.FILES;
                node.facts()
                        .unit(name)
                        .filter(unit -> unit.state().equals("inactive")
                                && !unit.masked()
                                && Math.min(unit.ageMs(), process.ageMs()) > SETTLING_MS)
                        .filter(_ -> ServiceFacts.of(node.facts()).unit(name).isPresent())
                        .ifPresent(unit -> exam.report(
                                        Severity.WARNING,
                                        node.id(),
                                        process.name() + " on " + node + " was started by hand, outside its unit")
                                .because("process " + process.pid() + " is running, but "
                                        + UnitCommands.state(exam, node, unit))
                                .about(Part.SUPERVISION.of(node.id(), name))
                                .suggestFix(
                                        "At a quiet time, end that process and start " + name
                                                + ".service. First check with this command which options it was given.",
                                        read("ps -ww -o pid,unit,lstart,args -p " + Math.max(1, process.pid()))
                                                .on(node.id())));
            }
        }
    }
}
