package org.quorate.diagnosis.check.ha;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.quorate.diagnosis.fact.HaClusterState.Service;
import org.quorate.diagnosis.fact.HaLocalFacts.Instance;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.health.HaServiceVerification;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;

/** Reports services that the configuration keeps from starting or moving. */
public final class BlockedServiceCheck extends HealthCheck {

    /** The master begins a possible move in its next round. */
    private static final long MOVE_MS = 25_000;

    public BlockedServiceCheck() {
        super("QR-HA-028", DoctorCheckStage.CONFIGURATION, "The HA configuration blocks a service", """
                The service starts after one that is not meant to run or does not exist, or its start order is a cycle.
                Or it is on a node that is in maintenance or that a strict rule forbids, and the rules or the
                maintenance of the other nodes leave it no place to go. Change the service that it waits for, the start
                order or the rule.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (Service service : ha.state().services()) {
            if (!service.isWanted()) {
                continue;
            }
            // While a prerequisite is still stopping, the master counts the services after it as running.
            if (!service.running()
                    || ha.local(service.node())
                            .instance(service.id())
                            .filter(Instance::isDown)
                            .isPresent()) {
                examineOrder(exam, ha, service);
            }
            if (service.is(ServiceState.STARTED, ServiceState.REQUEST_START, ServiceState.STOPPED)
                    && !ha.state().isDisarmed()
                    && ha.hasLiveMaster()) {
                examinePlace(exam, ha, service);
            }
        }
    }

    private static void examineOrder(DoctorCheckContext exam, HaOverview ha, Service service) {
        boolean areAllListed = ha.state().services().size() == ha.state().serviceCount();
        for (String sid : service.after()) {
            Service first = ha.state().service(sid).orElse(null);
            Function<String, FindingBuilder> waits = which -> exam.report(
                            Severity.FAILURE,
                            0,
                            service.id() + " does not start, because it waits for " + sid + ", which " + which)
                    .because("it has the option 'after " + String.join(",", service.after()) + "'")
                    .explains(AffectedComponent.haService(service.id()));
            if (first == null ? areAllListed : needs(ha, sid, service.id(), new HashSet<>())) {
                waits.apply(first == null ? "is not an HA service" : "waits for it in turn")
                        .suggestFix("Correct the option with 'quorate ha-manager set'.");
            } else if (first != null && !first.isWanted()) {
                waits.apply("is set to " + first.requested())
                        .suggestFix(
                                "Start " + sid + ", or set " + service.id() + " to stopped too.",
                                new HaFixCommands(ha)
                                        .change(FixTool.PROXMOX, "set " + HaFixCommands.word(sid) + " --state started")
                                        .losing("whatever " + sid + " was " + first.requested() + " for"));
            }
        }
    }

    private static boolean needs(HaOverview ha, String sid, String wanted, Set<String> seen) {
        return sid.equals(wanted)
                || (seen.add(sid)
                        && ha.state().service(sid).stream()
                                .flatMap(each -> each.after().stream())
                                .anyMatch(next -> needs(ha, next, wanted, seen)));
    }

    private static void examinePlace(DoctorCheckContext exam, HaOverview ha, Service service) {
        List<HaRuleFacts> rules = ha.rulesOf(service);
        // The master orders no move until the node has answered the request, which takes a round.
        boolean isInMaintenance = ha.state()
                .node(service.node())
                .filter(node -> node.maintenance() && node.is(NodeState.MAINTENANCE))
                .isPresent();
        boolean hasNoNode = rules.stream().anyMatch(rule -> rule.forbids(service.node()))
                && ha.state().nodes().stream()
                        .noneMatch(node -> node.is(NodeState.ONLINE)
                                && rules.stream().noneMatch(rule -> rule.forbids(node.name())));
        if (service.details() == null
                || !ha.isMember(service.node())
                || !(isInMaintenance || hasNoNode)
                || ha.quietMs(service) < MOVE_MS) {
            return;
        }
        List<String> limits = HaServiceVerification.limits(ha, service);
        String problem = !service.running()
                ? " has no node to start on"
                : isInMaintenance
                        ? " does not leave " + ha.title(service.node()) + " for its maintenance"
                        : " runs on " + ha.title(service.node()) + " against a rule";
        exam.report(
                        service.running() ? Severity.WARNING : Severity.FAILURE,
                        0,
                        service.id() + problem + (limits.isEmpty() ? "" : ": " + limits.getFirst()))
                .because(limits.stream().skip(1).toList())
                .explains(
                        service.running()
                                ? AffectedComponent.haFailover(service.id())
                                : AffectedComponent.haService(service.id()))
                .suggestFix(
                        "Make another node available, or relax the rules. This command shows why each node is excluded.",
                        new HaFixCommands(ha).explain(service.id()));
    }
}
