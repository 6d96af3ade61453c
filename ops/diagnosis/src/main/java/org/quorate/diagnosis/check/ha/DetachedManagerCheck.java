package org.quorate.diagnosis.check.ha;

import java.time.Duration;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports managers that were stopped and have left their services to the guard. */
public final class DetachedManagerCheck extends HealthCheck {
    /** A manager that is only being restarted has written its status again by then. */
    private static final Duration RESTART = Duration.ofSeconds(20);

    public DetachedManagerCheck() {
        super(
                "QR-HA-017",
                DoctorCheckStage.CONSEQUENCE,
                "The HA manager of a node is stopped, and the guard keeps its services",
                """
                The HA manager was stopped while a lease protected the node's services. They keep running, and are still recovered if
                the node fails. But nothing checks, restarts, stops or moves them, and if the node loses its lease they stay contained.
                The suggested command starts the manager, which takes them over without an interruption.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (HaClusterState.Node node : ha.state().nodes()) {
            long ageMs = ha.ageMs(node.name(), node.lrmMs());
            if (ha.isMember(node.name())
                    && ha.isDetached(node)
                    && (ageMs >= RESTART.toMillis() || ha.isManagerStopped(node.name()))) {
                exam.report(
                                Severity.WARNING,
                                ha.id(node.name()),
                                "the HA manager on " + ha.title(node.name()) + " is stopped")
                        .because("it left " + TextFormatting.count(node.activeServices(), "HA service")
                                + " to the guard " + TextFormatting.duration(ageMs) + " ago")
                        .about(AffectedComponent.Part.HA_LRM.of(ha.id(node.name())))
                        .suggestFix("Start the HA manager there.", new HaFixCommands(ha).startDaemons(node.name()));
            }
        }
    }
}
