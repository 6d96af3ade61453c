package org.quorate.diagnosis.check.ha;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.Optional;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports nodes of an HA cluster that cannot arm a watchdog. */
public final class NoWatchdogCheck extends HealthCheck {

    public NoWatchdogCheck() {
        super("QR-HA-003", DoctorCheckStage.SERVICE, "A node has no watchdog", """
                HA services are configured, but the node cannot use a watchdog. A node starts HA services only while a watchdog
                guards it, so services that are assigned to this node do not start. Load the driver of the machine's hardware watchdog,
                or else the kernel module softdog. The finding says why each device was refused. A container cannot load modules.
                A node with a tested fence device needs no watchdog while the cluster uses leases, and is not reported then.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            HaFacts ha = node.facts().ha();
            if (ha == null || ha.state() == null || ha.watchdogProblem().isEmpty()) {
                continue;
            }
            Optional<HaClusterState.Node> own = ha.state().node(node.name());
            HaOverview overview = new HaOverview(exam.cluster(), node, ha.state());
            if (own.filter(each -> needsNone(overview, each)).isPresent()) {
                continue;
            }
            int services = own.map(HaClusterState.Node::activeServices).orElse(0);
            exam.report(
                            services > 0 ? Severity.FAILURE : Severity.WARNING,
                            node.id(),
                            node + " has no watchdog, so it cannot run HA services")
                    .because(ha.watchdogProblem())
                    .about(AffectedComponent.Part.HA_WATCHDOG.of(node.id()))
                    .suggestFix(
                            "Give the node a watchdog, and then restart its HA daemons. With leases, a fence device is enough. This command shows why the guard has no watchdog.",
                            read("journalctl --no-pager -n 20 -u " + SystemdUnitFacts.WATCHDOG_MUX)
                                    .on(node.id()));
        }
    }

    /** A node that is starting has not yet reported its fence device, or has not yet seen the guards of the others. */
    private static boolean needsNone(HaOverview ha, HaClusterState.Node node) {
        boolean mayGetLease = node.lrmMs() == 0 || node.hasGuard(HaGuardFacts::fenceDevice);
        return node.hasGuard(guard -> guard.canRunServices() && guard.mayLease())
                || (mayGetLease && !ha.hasSettled(node.name()));
    }
}
