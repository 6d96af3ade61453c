package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports HA services that no master manages. */
public final class NoMasterCheck extends HealthCheck {
    /** The manager lock expires after 120 s, and the next master needs a few rounds. */
    private static final long TAKEOVER_MS = 150_000;

    public NoMasterCheck() {
        super("QR-HA-001", DoctorCheckStage.CONSEQUENCE, "HA services are configured, but there is no master", """
                The master is the cluster resource manager (CRM) that holds the manager lock. It writes its status every 10
                seconds, and has not done so for a minute. Services that run keep running, but nothing is started, moved or
                recovered. If the master's node has failed, another node takes over when the lock expires, two minutes after its
                last renewal, or with leases after the failover time. Otherwise the HA daemons are not running; the suggested command
                starts them.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        HaClusterState state = ha.state();
        boolean managesNothing = state.serviceCount() == state.states().getOrDefault(HaClusterState.Service.IGNORED, 0);
        if (ha.hasLiveMaster() || managesNothing || ha.mayBeStarting(ha.source().name())) {
            return;
        }
        long ageMs = ha.ageMs(state.master(), state.masterMs());
        boolean isChanging = ageMs < TAKEOVER_MS;
        FixStep start = new HaFixCommands(ha).startDaemons(ha.source().name());
        // Any member could become the master, so a stopped manager explains this only if they all are.
        if (state.nodes().stream().allMatch(node -> !ha.isMember(node.name()) || ha.isManagerStopped(node.name()))) {
            exam.dependency(AffectedComponent.Part.HA_LRM.of(ha.source().id()), AffectedComponent.haMaster());
        }
        exam.report(
                        isChanging ? Severity.WARNING : Severity.FAILURE,
                        0,
                        "HA has " + TextFormatting.count(state.serviceCount(), "service") + ", but no master")
                .because(
                        state.master().isEmpty()
                                ? "no master has ever written a status"
                                : "the last master, " + ha.title(state.master()) + ", wrote its status "
                                        + TextFormatting.duration(ageMs) + " ago")
                .about(AffectedComponent.haMaster())
                .suggestFix(
                        (isChanging
                                        ? "Another node takes over "
                                                + (state.masterNeedsNoWatchdog()
                                                        ? "within two minutes"
                                                        : "two minutes after that")
                                                + ", if its HA daemons are running."
                                        : "Start the HA daemons on every node.")
                                + " 'journalctl -u quorate-ha' shows why they have stopped or what they wait for.",
                        start);
    }
}
