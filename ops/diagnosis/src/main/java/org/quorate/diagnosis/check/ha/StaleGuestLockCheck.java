package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.HaServiceDetails;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.status.GuestReport;

/** Reports the locks that dead tasks of Proxmox VE have left on HA guests. */
public final class StaleGuestLockCheck extends HealthCheck {

    public StaleGuestLockCheck() {
        super("QR-HA-046", DoctorCheckStage.CONSEQUENCE, "An HA guest has a lock that no task holds", """
                A task of Proxmox VE has set the line 'lock:' in the guest's file, and was killed or has ended without quorum. While
                the lock stays, every backup and live migration of the guest fails. The manager removes the lock of a migration by
                itself, and that of a backup, clone, snapshot, rollback or suspension only before it starts or stops the guest. It
                removes no other. Check what the task has left undone, such as half a snapshot, and then remove the lock with
                'qm unlock' or 'pct unlock'.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster())
                .ifPresent(ha -> ha.state().nodes().stream()
                        .filter(node -> ha.isMember(node.name()) && ha.hasLiveLrm(node))
                        .forEach(node -> examine(exam, ha, node.name())));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha, String node) {
        for (HaClusterState.Service service : ha.state().services()) {
            HaServiceDetails details = service.details();
            if (service.node().equals(node)
                    && details != null
                    && !details.staleLock().isEmpty()) {
                exam.report(
                                Severity.WARNING,
                                ha.id(node),
                                service.id() + " has the lock '" + details.staleLock() + "', which no task holds")
                        .because("the LRM of " + node + " has found no task of Proxmox VE that may have set it")
                        .explains(AffectedComponent.haStart(ha.id(node), service.id()))
                        .suggestFix("Check the guest's last task, and then run '"
                                + GuestReport.unlockCommand(service.id()) + "' on " + node + '.');
            }
        }
    }
}
