package org.quorate.diagnosis.check.ha;

import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaLocalFacts.Impediment;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports HA daemons that are paused or masked, and a manager without its guard. */
public final class StalledHaDaemonCheck extends HealthCheck {

    public StalledHaDaemonCheck() {
        super("QR-HA-032", DoctorCheckStage.SERVICE, "An HA daemon is paused, masked or missing", """
                The HA manager or watchdog-mux has been stopped by a signal or frozen. If the node has services, its
                watchdog may reset it. The check also finds a manager that runs without watchdog-mux, and a daemon that
                is masked and so will not start after a reboot.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        if (HaOverview.current(exam.cluster()).isEmpty()) {
            return;
        }
        for (RespondingNode node : exam.nodes()) {
            Stream.concat(node.facts().unit(SystemdUnitFacts.WATCHDOG_MUX).stream(), node.facts().haUnits().stream())
                    .forEach(unit -> examine(exam, node, unit));
        }
    }

    private static void examine(DoctorCheckContext exam, RespondingNode node, SystemdUnitFacts unit) {
        String name = unit.name();
        for (Impediment stall : node.facts().haLocal().impedimentsOf(name)) {
            exam.report(Severity.FAILURE, node.id(), name + " on " + node + " is " + stall.stall())
                    .because(UnitCommands.state(exam, node, unit))
                    .explains(AffectedComponent.unit(node.id(), name))
                    .suggestFix(
                            "Let it continue.",
                            HaFixCommands.resume(node.id(), stall).losing(HaFixCommands.STARTS_DAEMONS));
        }
        boolean isMissed = name.equals(SystemdUnitFacts.WATCHDOG_MUX)
                && unit.state().equals("inactive")
                && (unit.masked() || node.facts().haUnits().stream().anyMatch(SystemdUnitFacts::isActive))
                && ServiceFacts.of(node.facts())
                        .unit(name)
                        .filter(details -> !details.hasJob())
                        .isPresent();

        if (isMissed) {
            exam.report(
                            Severity.WARNING,
                            node.id(),
                            name + " on " + node + " is " + (unit.masked() ? "masked" : "stopped")
                                    + ", so the node has neither a guard nor a watchdog")
                    .because(UnitCommands.state(exam, node, unit))
                    .explains(Part.HA_WATCHDOG.of(node.id()))
                    .suggestFix(
                            "Start it.",
                            FixSteps.unmask(unit)
                                    .then(Systemctl.START.of(name))
                                    .on(node.id())
                                    .losing(HaFixCommands.STARTS_DAEMONS));
        } else if (unit.masked() && unit.isActive()) {
            exam.report(Severity.WARNING, node.id(), name + " on " + node + " is masked, so it will not start again")
                    .because(UnitCommands.state(exam, node, unit))
                    .suggestFix("Unmask it.", FixSteps.unmask(unit).on(node.id()));
        }
    }
}
