package org.quorate.management.rolling;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.client.VoteInfo;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.management.OperationException;
import org.quorate.management.change.OffMarks;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.join.PendingJoin;
import org.quorate.management.keys.AuthkeyRotationPhase;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingStep;
import org.quorate.management.spi.ClusterInspector;
import org.quorate.management.spi.CorosyncControl;

/** The conditions of the steps. Each method collects fresh facts, and throws if one is missing or in the way. */
record RollingChecks(ManagedHost host, ClusterInspector inspector, RollingPlan plan, RollingDetails details) {
    private static final int MAX_SHOWN = 5;

    /** Ceph is asked up to four times. */
    private static final int STORAGE_SECONDS = 60;

    TurnEffects effects() {
        return new TurnEffects(host, plan, details);
    }

    /** Requires that this node could begin its turn now. */
    void requireTurnPossible(String node) throws IOException {
        Map<String, String> _ = forecasts(List.of(node), false);
        requirePassingCheck();
    }

    private void requirePassingCheck() throws IOException {
        requireNone(
                new ReplicatedStorage(host).failureOf(details.check()).stream().toList());
    }

    /**
     * Requires that each of the nodes could begin its turn now, and returns what would happen to its services.
     *
     * @param inheritsMaintenance whether the first turn ends a maintenance, which changes where services can go
     */
    Map<String, String> forecasts(List<String> nodes, boolean inheritsMaintenance) throws IOException {
        requireSpareVotes(nodes);
        // The hook may be there to stop what is in the way.
        Map<String, NodeActivity> activities =
                requireIdleNodes(nodes, plan.before().isEmpty());
        for (String node : nodes) {
            requireSpareReplicas(node, Objects.requireNonNull(activities.get(node)), true);
        }
        ClusterInspector.Inspection inspection = requireVerified();
        Optional<HaDrain> ha = requireSettledHa();
        Map<String, String> forecasts = new HashMap<>();
        for (String node : nodes) {
            if (ha.isEmpty()) {
                forecasts.put(node, "no HA services");
            } else if (!inheritsMaintenance) {
                forecasts.put(node, forecast(ha.get(), inspection, node, Objects.requireNonNull(activities.get(node))));
            } else if (node.equals(nodes.getFirst())) {
                forecasts.put(node, "its turn ends the HA maintenance that the aborted operation has left");
            } else {
                forecasts.put(node, "the moves of its HA services are checked when its turn begins");
            }
        }
        return forecasts;
    }

    private String forecast(HaDrain ha, ClusterInspector.Inspection inspection, String node, NodeActivity activity)
            throws IOException {
        if (ha.activeOn(node).isEmpty()) {
            return ha.isMaintenanceRequested(node) ? "is in HA maintenance, and stays there" : "no running HA services";
        }
        if (!effects().movesServices(node, activity, ha)) {
            return String.join(", ", ha.activeOn(node)) + (ha.activeOn(node).size() == 1 ? " keeps" : " keep")
                    + " running on the node";
        }
        requireNone(HaDrain.obstaclesToLeave(host, ha.activeOn(node), node));
        requireNone(new MigrationCheck(host.files())
                .obstacles(ha.activeOn(node), node, !activity.tasks().isEmpty()));
        if (plan.ignoresPreflight()) {
            return "move " + String.join(", ", ha.activeOn(node)) + " without a preflight";
        }
        Map<String, String> destinations = inspection.destinations(node);
        Map<String, List<String>> moves = new TreeMap<>();
        for (String sid : ha.activeOn(node)) {
            String target = destinations.get(sid);
            if (target == null) {
                throw new OperationException("no node is known that can take " + sid + " from node '" + node
                        + "'; see 'ha-manager preflight', and stop the service or pass --ignore-preflight");
            }
            moves.computeIfAbsent(target, _ -> new ArrayList<>()).add(sid);
        }
        for (var move : moves.entrySet()) {
            requireStartable(inspection, move.getValue(), move.getKey());
        }
        return moves.entrySet().stream()
                .map(move -> "move " + String.join(", ", move.getValue()) + " to " + move.getKey())
                .collect(Collectors.joining("; "));
    }

    /** Requires that the services which the end of the node's maintenance brings back can migrate, and start there. */
    void requireReturnPossible(HaDrain ha, String node) throws IOException {
        requireStartable(requireVerified(), ha.displacedFrom(node), node);
        MigrationCheck migrations = new MigrationCheck(host.files());
        for (String sid : ha.displacedFrom(node)) {
            if (ha.returns(sid)) {
                requireNone(migrations.obstacles(List.of(sid), ha.nodeOf(sid), false));
            }
        }
    }

    private void requireStartable(ClusterInspector.Inspection inspection, List<String> sids, String node)
            throws OperationException {
        List<String> obstacles = plan.ignoresPreflight() ? List.of() : inspection.obstaclesToStart(sids, node);
        if (!obstacles.isEmpty()) {
            throw new OperationException(
                    lines(obstacles) + "\nfix that, or start the operation with --ignore-preflight");
        }
    }

    /** Requires that the node could go down now. Only the hooks may run beside workloads that HA does not move. */
    void requireDispensable(String node, RollingStep step) throws IOException {
        // The doctor and the storage come first, because the other facts would grow old while they answer.
        ClusterInspector.Inspection _ = requireVerified();
        // A --before hook may stop what the operator's check and that of DRBD look at.
        boolean isUntouched = step == RollingStep.BEFORE || plan.before().isEmpty();
        if (step == RollingStep.BEFORE || step.takesNodeDown()) {
            if (isUntouched) {
                requirePassingCheck();
            }
            requireSpareReplicas(node, NodeActivity.of(host, node), isUntouched);
        }
        NodeActivity activity = Objects.requireNonNull(
                requireIdleNodes(List.of(node), step.takesNodeDown()).get(node));
        HaDrain ha = requireSettledHa().orElse(null);
        if (ha != null
                && effects().movesServices(node, activity, ha)
                && (!ha.isMaintenanceRequested(node) || !ha.activeOn(node).isEmpty())) {
            throw new OperationException("node '" + node
                    + "' has or can get HA services again; run 'ha-manager crm-command node-maintenance enable " + node
                    + "'");
        }
        if (step.takesNodeDown()) {
            requireNone(activity.tasks().stream()
                    .map(task -> "node '" + node + "' has just begun the task " + task)
                    .toList());
        }
        requireSpareVotes(List.of(node));
    }

    /** Only the node itself is certain to have the program and the key for its storage. */
    private void requireSpareReplicas(String node, NodeActivity activity, boolean isUntouched) throws IOException {
        if (plan.onlyRestarts() || (!activity.asksCeph() && activity.replicas().isEmpty())) {
            return;
        }
        JsonNode answer = node.equals(host.name())
                ? new ReplicatedStorage(host).answer(plan.reboots())
                : new PeerApiClient(host)
                        .ask(
                                node,
                                STORAGE_SECONDS,
                                ReplicatedStorage.PATH,
                                Map.of("reboots", plan.reboots() ? "1" : "0"));
        List<String> obstacles = new ArrayList<>();
        if (!details.allowsDegraded()) {
            obstacles.addAll(NodeActivity.texts(answer, ReplicatedStorage.DEGRADED));
        }
        obstacles.addAll(NodeActivity.texts(answer, ReplicatedStorage.CEPH));
        if (isUntouched && details.check().isEmpty()) {
            obstacles.addAll(NodeActivity.texts(answer, ReplicatedStorage.DRBD));
        }
        requireNone(obstacles.stream()
                .map(obstacle -> "the storage cannot spare node '" + node + "': " + obstacle)
                .toList());
    }

    /** Requires that all nodes that should be on are members, and that the doctor has verified them. */
    ClusterInspector.Inspection requireVerified() throws IOException {
        requireMembers(List.of());
        ClusterInspector.Inspection inspection = inspector.inspect();
        requireNone(inspection.faults());
        return inspection;
    }

    Optional<HaDrain> requireSettledHa() throws IOException {
        Optional<HaDrain> ha = HaDrain.read(host);
        requireNone(ha.map(HaDrain::failures).orElse(List.of()));
        requireNone(ha.map(HaDrain::obstacles).orElse(List.of()));
        return ha;
    }

    /** Requires that the chosen nodes are members, and all others too, unless they are off on purpose. */
    private void requireMembers(List<String> chosen) throws IOException {
        List<NodelistEntry> off = new OffMarks(host).offNodes();
        requireNone(host.ring().notCounted(host.etcPve().requireCluster()).stream()
                .filter(node -> !off.contains(node) || chosen.contains(node.name()))
                .map(node -> "node '" + node.name()
                        + (off.contains(node)
                                ? "' is off on purpose; start it, or leave it out of --nodes"
                                : "' is not a member, and two nodes must not be out at once"))
                .toList());
    }

    /** Requires that all nodes that should be on are members, and keep quorum without any one of these. */
    void requireSpareVotes(List<String> nodes) throws IOException {
        EditableCorosyncConf conf = host.etcPve().requireCluster();
        requireMembers(nodes);
        List<VoteInfo> members = host.ring().memberVotes();
        VoteInfo own = host.ring().votes();
        String off = NodelistEntry.names(new OffMarks(host).offNodes());
        // While the QDevice's vote could move to an absent node, the stop of an HA manager waits for that node.
        if (!off.isEmpty()
                && members.stream().mapToInt(VoteInfo::votes).sum() < own.quorum()
                && new HaPreconditions(host).isInUse()) {
            throw new OperationException("without " + off
                    + " quorum depends on the QDevice, so no HA manager could stop; start " + off + " first");
        }
        String cure = conf.hasQuorumDevice() ? "see 'pvecm qdevice status'" : "add a node or a QDevice first";
        for (String node : nodes) {
            int left = CorosyncControl.votesWithout(conf.requiredNode(node).id(), members, own.deviceVotes());
            if (left < own.quorum()) {
                throw new OperationException("without node '" + node + "' the cluster would have " + left + " of the "
                        + own.quorum() + " votes that quorum needs; "
                        + (off.isEmpty() ? cure : "start " + off + " first"));
            }
        }
    }

    /** Returns for how long all nodes must have had the QDevice's vote before one leaves, which is zero without one. */
    Duration handoverDelay() throws IOException {
        return host.etcPve().conf().sections("quorum", "device").stream()
                .findFirst()
                .map(device -> Optional.ofNullable(device.value("timeout"))
                        .map(millis -> new QdeviceTimeouts(Long.parseLong(millis), 0))
                        .orElse(QdeviceTimeouts.DEFAULT))
                .map(timeouts -> Duration.ofMillis(timeouts.handoverMillis()))
                .orElse(Duration.ZERO);
    }

    /** Every node is asked, because the job of an aborted operation may still run, whatever the state file says. */
    private Map<String, NodeActivity> requireIdleNodes(List<String> chosen, boolean checksWorkloads)
            throws IOException {
        Map<String, NodeActivity> activities = new HashMap<>();
        List<String> obstacles = new ArrayList<>();
        for (NodelistEntry node : new OffMarks(host).expectedNodes()) {
            NodeActivity activity = NodeActivity.of(host, node);
            String subject = "node '" + node.name() + "' ";
            if (activity.busy()) {
                obstacles.add(subject + "has a shutdown pending, or is running pvecm or " + RollingJob.UNIT);
            }
            if (!chosen.contains(node.name())) {
                continue;
            }
            activities.put(node.name(), activity);
            replicasWithoutHook(activity)
                    .forEach(kind -> obstacles.add(subject + "holds data of " + kind
                            + "; pass a --check hook that succeeds only while it is in sync"));
            if (checksWorkloads) {
                workloadsInTheWay(activity).forEach(obstacle -> obstacles.add(subject + obstacle));
            }
        }
        requireNone(obstacles);
        return activities;
    }

    /** Nothing else would tell when such a replica has caught up, and the next reboot could take the last good one. */
    private List<String> replicasWithoutHook(NodeActivity activity) {
        return plan.reboots() && plan.after().isEmpty() && details.check().isEmpty()
                ? activity.replicas().stream()
                        .filter(kind -> !(kind.equals(ReplicatedStorage.CEPH) && activity.asksCeph()))
                        .toList()
                : List.of();
    }

    private List<String> workloadsInTheWay(NodeActivity activity) throws IOException {
        List<String> obstacles = new ArrayList<>();
        activity.corosyncUsers()
                .forEach(user -> obstacles.add(
                        "has " + user + ", which needs corosync; stop it, for example in a --before hook"));
        if (plan.reboots() && !plan.stopsGuests()) {
            HaDrain.unmanaged(host, activity.guests())
                    .forEach(guest -> obstacles.add(
                            "runs " + guest + ", which HA does not manage; migrate or stop it, or pass --stop-guests"));
        }
        return obstacles;
    }

    /** Requires that no join or key rotation is half done. Neither holds a lock between its steps. */
    static void requireNoUnfinishedChange(ManagedHost host) throws IOException {
        if (PendingJoin.current(host).isPresent()) {
            throw new OperationException("a node is joining the cluster; wait until it has joined");
        }
        if (AuthkeyRotationPhase.of(host.etcPve().conf()) != AuthkeyRotationPhase.NONE) {
            throw new OperationException("a rotation of the authkey is unfinished; run 'pvecm rotate authkey' first");
        }
    }

    private static void requireNone(List<String> obstacles) throws OperationException {
        if (!obstacles.isEmpty()) {
            throw new OperationException(lines(obstacles));
        }
    }

    static String lines(List<String> obstacles) {
        return obstacles.stream().limit(MAX_SHOWN).collect(Collectors.joining("\n"))
                + (obstacles.size() > MAX_SHOWN ? "\nand " + (obstacles.size() - MAX_SHOWN) + " more" : "");
    }
}
