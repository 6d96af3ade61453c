package org.quorate.agent.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.health.HaServiceVerification;
import org.quorate.diagnosis.preflight.StartForecast;
import org.quorate.ha.Keyword;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;

/**
 * The section "High availability".
 *
 * @param summary sentences about the master and about fencing
 * @param unlisted the number of services that are not in {@code services}
 * @param eventsComplete whether every node has reported its HA events
 */
record HaPanel(
        List<Status> summary,
        List<ServiceRow> services,
        int unlisted,
        boolean eventsComplete,
        List<NodeRow> nodes,
        List<RuleRow> rules,
        boolean disarmed) {
    /** A text with its mark. */
    record Status(StatusLevel level, String text) {
        Status {
            text = TextFormatting.printable(text);
        }

        Status within(Verdict verdict) {
            return new Status(verdict.limit(level), text);
        }

        Status about(String name) {
            return new Status(level, name + ": " + text);
        }
    }

    /**
     * A row of the list of services.
     *
     * @param outlook where and when it will start; empty unless it is down
     * @param inError whether it has an error that only the operator ends, so that it can neither stop nor move
     * @param failures what each node reports against running it
     */
    record ServiceRow(
            String id,
            String node,
            Status state,
            String outlook,
            String requested,
            boolean inError,
            List<String> failures,
            List<ServiceEvent> events) {}

    /** The card of a node, for which {@code needsProof} offers the confirmation that it is off. */
    record NodeRow(String name, Status state, String watchdog, int services, boolean maintenance, boolean needsProof) {}

    /** Returns the panel with the marks that the verdict allows. */
    static HaPanel of(HaOverview ha, Verdict verdict) {
        HaClusterState state = ha.state();
        Map<String, List<ServiceEvent>> events = ServiceEvent.byService(ha.cluster(), verdict);
        Map<String, String> outlooks = StartForecast.of(ha.cluster());
        List<HaRuleFacts> rules = Objects.requireNonNullElse(state.rules(), List.of());
        return new HaPanel(
                summary(ha).stream().map(line -> line.within(verdict)).toList(),
                state.services().stream()
                        .map(service -> new ServiceRow(
                                TextFormatting.printable(service.id()),
                                TextFormatting.printable(service.node()),
                                serviceState(ha, service).within(verdict),
                                TextFormatting.printable(outlooks.getOrDefault(service.id(), "")),
                                TextFormatting.printable(service.requested()),
                                service.needsOperator(),
                                service.failures().stream()
                                        .map(each ->
                                                TextFormatting.printable("On " + each.node() + ": " + each.reason()))
                                        .toList(),
                                events.getOrDefault(service.id(), List.of())))
                        .toList(),
                state.serviceCount() - state.services().size(),
                MissingFacts.nodesWithout(ha.cluster(), NodeFacts.HA_HISTORY).isEmpty(),
                state.nodes().stream()
                        .map(node -> new NodeRow(
                                TextFormatting.printable(node.name()),
                                nodeState(ha, node).within(verdict),
                                watchdog(ha, node),
                                node.services(),
                                node.maintenance(),
                                needsProof(ha, node)))
                        .toList(),
                rules.stream().map(rule -> RuleRow.of(rule, verdict)).toList(),
                state.isDisarmed());
    }

    /** Returns a line for each item that is marked as failed. */
    static List<String> failures(HaOverview ha) {
        List<Status> items = summary(ha);
        ha.state().services().forEach(each -> items.add(serviceState(ha, each).about(each.id())));
        ha.state().nodes().forEach(each -> items.add(nodeState(ha, each).about(each.name())));
        return items.stream()
                .filter(line -> line.level == StatusLevel.FAILURE)
                .map(Status::text)
                .toList();
    }

    private static Status master(HaOverview ha) {
        HaClusterState state = ha.state();
        if (!ha.isCurrent()) {
            return new Status(
                    StatusLevel.UNKNOWN,
                    "No node with quorum and a current /etc/pve reports the HA state. This is the last state that "
                            + ha.source().name() + " has seen.");
        }
        if (ha.hasLiveMaster()) {
            return new Status(
                    StatusLevel.OK,
                    "The master is " + state.master() + (state.masterIsQuorate() ? "." : ", with Proxmox's manager."));
        }
        return new Status(
                ha.mayBeStarting(ha.source().name()) ? StatusLevel.NOTE : StatusLevel.FAILURE,
                state.master().isEmpty()
                        ? "There is no master yet."
                        : "There is no master. " + state.master() + " last wrote the status "
                                + TextFormatting.duration(ha.ageMs(state.master(), state.masterMs())) + " ago.");
    }

    private static List<Status> summary(HaOverview ha) {
        HaClusterState state = ha.state();
        List<Status> lines = new ArrayList<>();
        if (state.isDisarmed()) {
            lines.add(new Status(StatusLevel.WARNING, "HA is " + state.disarm() + ": no service is recovered."));
        }
        if (state.needsOperatorToRecover()) {
            lines.add(new Status(StatusLevel.WARNING, "There is no takeover by watchdog: " + state.noTakeover() + '.'));
        }
        for (HaClusterState.Node node : state.nodes()) {
            for (String sid : ha.secondCopiesOn(node)) {
                lines.add(new Status(StatusLevel.FAILURE, "A second copy of " + sid + " runs on " + node.name() + '.'));
            }
            if (node.awaitedForRebuild()) {
                lines.add(new Status(
                        StatusLevel.WARNING,
                        "The master is rebuilding its status, and waits for " + node.name() + '.'));
            }
            if (!node.missingProof().isEmpty()) {
                lines.add(new Status(
                        StatusLevel.FAILURE,
                        "The master waits for proof that " + node.name() + " is off: " + node.missingProof() + '.'));
            } else if (node.is(NodeState.FENCE)) {
                lines.add(new Status(StatusLevel.WARNING, node.name() + " is being fenced."));
            }
        }
        if (lines.isEmpty() && isKnown(ha)) {
            lines.add(new Status(
                    StatusLevel.OK,
                    "Fencing is armed: the services of a failed node are recovered " + proof(ha) + '.'));
        }
        HaLeaseFacts leases = state.leases();
        if (leases != null
                && ha.isCurrent()
                && state.nodes().stream()
                        .anyMatch(node -> !ha.silentPeersOf(node).isEmpty())) {
            lines.add(
                    new Status(
                            StatusLevel.WARNING,
                            "UDP port " + leases.port()
                                    + " is closed between some nodes, or a guard is down. The services keep running while /etc/pve works."));
        }
        lines.addFirst(master(ha));
        return lines;
    }

    private static String proof(HaOverview ha) {
        HaClusterState state = ha.state();
        HaLeaseFacts leases = state.leases();
        if (leases != null && leases.twoNode()) {
            return "after its fence device has switched it off";
        }
        if (leases != null && state.usesLeases()) {
            long seconds = ha.failoverTime().map(FailoverTime::seconds).orElse((long) leases.failoverSeconds());
            return "after its lease has expired. The failover time is " + seconds + " s";
        }
        boolean hasSomeLease = state.nodes().stream().anyMatch(node -> node.hasGuard(HaGuardFacts::mayLease));
        return hasSomeLease ? "after its lease or its watchdog has expired" : "after its watchdog has expired";
    }

    /** Only a live master keeps the states up to date. */
    static boolean isKnown(HaOverview ha) {
        return ha.isCurrent() && ha.hasLiveMaster();
    }

    /** Returns whether a node is known to keep the master informed about its services. */
    static boolean reports(HaOverview ha, String node) {
        return ha.isMember(node) && ha.state().node(node).filter(ha::hasLiveLrm).isPresent();
    }

    private static boolean mayBeOff(HaOverview ha, String node) {
        return ha.isCurrent()
                && ha.isAbsent(node)
                && ha.cluster().node(ha.id(node)).isEmpty();
    }

    /** While the master recovers the services by itself, a button would only invite a confirmation that nobody has checked. */
    private static boolean needsProof(HaOverview ha, HaClusterState.Node node) {
        return mayBeOff(ha, node.name())
                && (!node.missingProof().isEmpty()
                        || node.awaitedForRebuild()
                        || ha.state().services().stream().anyMatch(each -> each.waitsFor(node.name())));
    }

    /** Returns whether a service has gone with its node. The master keeps its state for up to a minute, and longer if it has gone too. */
    static boolean isLost(HaOverview ha, HaClusterState.Service service) {
        return service.is(ServiceState.STARTED) && mayBeOff(ha, service.node());
    }

    static Status serviceState(HaOverview ha, HaClusterState.Service service) {
        String text = switch (Keyword.find(ServiceState.class, service.state()).orElse(null)) {
            case STARTED -> service.running() ? "started" : "starting";
            case REQUEST_START -> "starting";
            case REQUEST_STOP -> "stopping";
            case MIGRATE, RELOCATE, REQUEST_START_BALANCE -> "moving to " + service.target();
            case FREEZE -> "unmanaged (freeze)";
            case FENCE -> "waiting for fencing";
            case RECOVERY -> "no recovery node";
            case null, default -> service.state();
        };
        if (service.isInTrouble() || isLost(ha, service)) {
            return new Status(StatusLevel.FAILURE, service.isInTrouble() ? text : "lost with " + service.node());
        }
        // What the service's own node sees is newer than the master's status, and holds without a master too.
        StatusLevel deviation = HaServiceVerification.deviation(ha, service)
                .map(each -> StatusLevel.of(each.severity()))
                .orElse(StatusLevel.NOTE);
        Optional<String> halt = ha.isCurrent() ? observedHalt(ha, service) : Optional.empty();
        if (halt.isPresent()) {
            return new Status(deviation.orWorse(StatusLevel.WARNING), halt.get());
        }
        boolean isUnreported = service.is(ServiceState.STARTED) && !reports(ha, service.node());
        if (!isKnown(ha) || isUnreported || (ha.state().isDisarmed() && !service.is(ServiceState.FREEZE))) {
            return new Status(StatusLevel.UNKNOWN, "last seen " + text);
        }
        return new Status(service.isAsRequested() && service.running() ? StatusLevel.OK : deviation, text);
    }

    /** Returns the state of a service that the master believes to be running, if its node sees that it is not. */
    private static Optional<String> observedHalt(HaOverview ha, HaClusterState.Service service) {
        if (!service.isBelievedToRun()) {
            return Optional.empty();
        }
        HaLocalFacts local = ha.local(service.node());
        if (local.impedimentsOf(service.id()).stream()
                .map(HaLocalFacts.Impediment::kind)
                .anyMatch(List.of(HaLocalFacts.Impediment.PAUSED, HaLocalFacts.Impediment.FROZEN)::contains)) {
            return Optional.of("paused");
        }
        return local.instance(service.id())
                .filter(each -> each.isDown() || each.isChanging())
                .map(_ -> "not running");
    }

    private static Status nodeState(HaOverview ha, HaClusterState.Node node) {
        if (node.is(NodeState.FENCE)) {
            return new Status(
                    StatusLevel.FAILURE, node.missingProof().isEmpty() ? "being fenced" : "waiting for proof");
        }
        if (!ha.isCurrent() || ha.cluster().mainRing().isEmpty()) {
            return new Status(StatusLevel.UNKNOWN, "unknown");
        }
        if (node.maintenance() || node.is(NodeState.MAINTENANCE)) {
            return new Status(StatusLevel.NOTE, "maintenance");
        }
        if (!ha.isMember(node.name())) {
            return new Status(StatusLevel.WARNING, "offline");
        }
        if (ha.isDetached(node)) {
            return new Status(StatusLevel.WARNING, "manager stopped");
        }
        if (!ha.hasLiveLrm(node)) {
            return new Status(
                    ha.mayBeStarting(node.name()) ? StatusLevel.NOTE : StatusLevel.WARNING, "LRM not running");
        }
        return node.hasMode(LrmMode.ACTIVE)
                ? new Status(StatusLevel.OK, "online")
                : new Status(StatusLevel.NOTE, node.mode());
    }

    private static String watchdog(HaOverview ha, HaClusterState.Node node) {
        boolean isKept = ha.isMember(node.name()) && ha.isDetached(node);
        if (!ha.isCurrent() || !(ha.hasLiveLrm(node) || isKept)) {
            return "unknown";
        }
        if (node.hasGuard(HaGuardFacts::leased)) {
            return node.armed() ? "armed, with a lease" : "none, with a lease";
        }
        return node.armed() ? "armed" : "standby";
    }
}
