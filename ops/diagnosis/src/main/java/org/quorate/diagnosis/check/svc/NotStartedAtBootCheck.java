package org.quorate.diagnosis.check.svc;

import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a corosync or pve-cluster that runs now, but that nothing would start after a reboot. */
public final class NotStartedAtBootCheck extends HealthCheck {
    private static final int MAX_DEPTH = 3;

    public NotStartedAtBootCheck() {
        super("QR-SVC-010", DoctorCheckStage.RISK, "A service will not start at boot", """
                corosync or pve-cluster is masked, or neither it nor a service that needs it is enabled. After a
                reboot the node stays out of the cluster. Where Pacemaker is installed this is a common choice, and
                only a note.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (SystemdUnitFacts unit : node.facts().units()) {
                if (List.of(SystemdUnitFacts.ENGINE, SystemdUnitFacts.FILES).contains(unit.name())
                        && unit.isActive()
                        && node.facts().conf() != null
                        && !startsAtBoot(node, unit.name(), MAX_DEPTH)) {
                    exam.report(
                                    node.facts().unit("pacemaker").isPresent() ? Severity.NOTE : Severity.WARNING,
                                    node.id(),
                                    unit.name() + " on " + node + " will not start at boot")
                            .because(unit.name() + ".service is "
                                    + (unit.masked() ? "masked" : "disabled, and no enabled service starts it"))
                            .suggestFix(
                                    "Enable it, unless the node is meant to rejoin by hand.",
                                    FixSteps.unmask(unit)
                                            .then(Systemctl.ENABLE.of(unit.name()))
                                            .on(node.id()));
                }
            }
        }
    }

    /** A unit about which nothing is known is assumed to start. */
    private static boolean startsAtBoot(RespondingNode node, String unit, int depth) {
        return ServiceFacts.of(node.facts())
                .unit(unit)
                .map(details -> !details.fileState().startsWith("masked")
                        && (!details.fileState().equals("disabled")
                                || (depth > 0
                                        && details.wantedBy().stream()
                                                .limit(8)
                                                .anyMatch(other -> startsAtBoot(node, other, depth - 1)))))
                .orElse(true);
    }
}
