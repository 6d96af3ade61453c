package org.quorate.diagnosis.check.ha;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.status.LeaseObstacle;

/** Reports members whose guards do not answer each other. */
public final class UnreachableGuardCheck extends HealthCheck {

    public UnreachableGuardCheck() {
        super("QR-HA-016", DoctorCheckStage.NETWORK, "The guards of some nodes do not answer each other", """
                The nodes are members of the cluster, but the heartbeats between their guards get no answer. The guards use UDP port
                5413, or lease-port, on the addresses of all links. Usually a firewall blocks that port, or watchdog-mux is not running.
                The services keep running, because a node that reaches too few guards extends its lease through /etc/pve. But a
                failure of corosync, pmxcfs or the HA manager on that node then ends the lease, and interrupts them.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        HaLeaseFacts leases = ha.state().leases();
        if (leases == null) {
            return;
        }
        List<String> silent = ha.state().nodes().stream()
                .flatMap(node -> describe(ha, node).stream())
                .toList();
        List<RespondingNode> blocking = exam.nodes().stream()
                .filter(node -> !blockingRules(ha, node).isEmpty())
                .toList();
        if (!blocking.isEmpty()) {
            exam.report(
                            Severity.WARNING,
                            0,
                            "the firewall on " + TextFormatting.all(blocking)
                                    + " blocks the heartbeats of the HA guards on UDP port " + leases.port())
                    .because(blocking.stream()
                            .flatMap(node -> blockingRules(ha, node).stream())
                            .toList())
                    .because(silent)
                    .suggestFix("The services keep running while /etc/pve works. Open UDP port " + leases.port()
                            + " between all nodes in the firewall's configuration.");
        } else if (!silent.isEmpty()) {
            AffectedComponent heartbeats = AffectedComponent.Part.FUNCTION.of(0, "heartbeats");
            ha.state().nodes().stream()
                    .flatMap(node -> ha.silentPeersOf(node).stream())
                    .forEach(peer -> exam.dependency(AffectedComponent.Part.HA_LRM.of(ha.id(peer)), heartbeats));
            exam.report(Severity.WARNING, 0, "HA guards get no answer on UDP port " + leases.port())
                    .because(silent)
                    .about(heartbeats)
                    .suggestFix(
                            "The services keep running while /etc/pve works. Open UDP port " + leases.port()
                                    + " between all nodes, and check on each with 'systemctl status watchdog-mux' that the guard is running.");
        }
    }

    private static Optional<String> describe(HaOverview ha, HaClusterState.Node node) {
        List<String> peers = ha.silentPeersOf(node).stream().map(ha::title).toList();
        if (peers.isEmpty()) {
            return Optional.empty();
        }
        boolean lacksLease = node.hasGuard(guard -> guard.obstacle().equals(LeaseObstacle.UNREACHABLE.word()));
        return Optional.of(ha.title(node.name()) + " gets no answer from " + TextFormatting.all(peers)
                + (lacksLease ? ", and has no lease" : ""));
    }

    /** A rule that is only a suspect counts once the guards have had the time to find each other. */
    private static List<String> blockingRules(HaOverview ha, RespondingNode node) {
        List<Long> silent = ha.state().node(node.name()).map(ha::silentPeersOf).orElse(List.of()).stream()
                .filter(peer -> ha.state().node(peer).filter(ha::hasLiveLrm).isPresent())
                .map(ha::id)
                .toList();
        return node.facts().haLocal().leaseRules().stream()
                .filter(rule -> ha.isMember(node.name())
                        && ha.cluster().isIn(rule.node())
                        && (rule.certain() || silent.contains(rule.node())))
                .map(rule -> node.name() + " has the rule " + rule.quote())
                .distinct()
                .toList();
    }
}
