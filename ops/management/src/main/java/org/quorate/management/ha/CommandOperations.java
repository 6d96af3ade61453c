package org.quorate.management.ha;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.PveManagerVersion;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.placement.CompiledRules;
import org.quorate.ha.placement.MoveBlocker;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.MoveCommand;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.host.systemd.DataDirectories;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.peer.ApiJson;

/** Queues commands for the master, and records confirmations. Nothing here waits for the master. */
record CommandOperations(HaFiles files, HaHost host, OperatorConsole console) {
    /** The first pve-manager whose HA manager reads the options of a migration. */
    private static final String FIRST_WITH_OPTIONS = "9.2.31";

    void queue(String command) {
        files.change("", () -> files.store.queueCommand(command));
    }

    /** Queues {@code migrate} or {@code relocate}, unless a rule forbids it, and returns the services that move along or are in the way. */
    ObjectNode move(String task, ValidatedParameters parameters) {
        String sid = managedService(parameters);
        String node = parameters.text("node");
        Map<String, String> options = options(sid, parameters);
        ManagerStatus status = files.store.readManagerStatus();
        SortedMap<String, ServiceEntry> entries = status.services;
        CompiledRules rules = files.compiledRules();
        boolean movesHostService = ServiceIds.isHostService(sid)
                || rules.positivePartners(sid).stream().anyMatch(ServiceIds::isHostService);
        Map<String, FailureReport> failures =
                movesHostService ? files.snapshot().lrm(node).failures() : Map.of();
        requireNoObstacle(sid, node, failures);
        files.standbyData(status).fault(sid, node).ifPresent(fault -> {
            throw wrongData(sid, fault);
        });
        for (String partner : rules.positivePartners(sid)) {
            ServiceEntry entry = entries.get(partner);
            if (entry != null && entry.state == ServiceState.STARTED && !entry.node.equals(node)) {
                files.requireNotPinned(partner);
                requireNoObstacle(partner, node, failures);
            }
        }
        ObjectNode result = ApiJson.object().put("sid", sid).put("requested-node", node);
        rules.positivePartners(sid).stream()
                .filter(partner -> entries.containsKey(partner))
                .forEach(partner ->
                        result.withArrayProperty("comigrated-resources").add(partner));
        for (MoveBlocker blocker : blockers(status, rules, sid, node)) {
            result.withArrayProperty("blocking-resources")
                    .addObject()
                    .put("sid", blocker.sid())
                    .put("cause", blocker.cause());
        }
        if (!result.has("blocking-resources")) {
            queue(new MoveCommand(task, sid, node, understoodOf(options, status)).line());
        }
        return result;
    }

    /** Returns the options that are on. */
    private static Map<String, String> options(String sid, ValidatedParameters parameters) {
        Map<String, String> options = new TreeMap<>();
        for (String name : List.of(MoveCommand.CONNTRACK, MoveCommand.SKIP_CONFIG_CHECK)) {
            if (parameters.isOn(name)) {
                HaException.require(
                        MoveCommand.isKnownOption(sid, name, "1"),
                        "the migration of '" + sid + "' does not have the option '" + name + "'");
                options.put(name, "1");
            }
        }
        return options;
    }

    /**
     * Returns the options, or none if a manager may not know them. An older master would drop the whole command, and any member can have
     * become the master by the time that it is read.
     */
    private Map<String, String> understoodOf(Map<String, String> options, ManagerStatus status) {
        for (Map.Entry<String, Boolean> member : files.members.presence().entrySet()) {
            String node = member.getKey();
            if (!options.isEmpty() && (member.getValue() || node.equals(status.masterNode)) && !knowsOptions(node)) {
                console.warn("warning: the migration goes without " + String.join(" and ", options.keySet())
                        + ", because the HA manager of node '" + node
                        + "' is too old for options, or its version is unknown");
                return Map.of();
            }
        }
        return options;
    }

    private boolean knowsOptions(String node) {
        LrmStatus lrm = files.lrmStatus(node);
        if (lrm.guard() != null) {
            return lrm.knowsMigrationOptions();
        }
        return !PveManagerVersion.isBelow(host.pmxcfs().proxmoxVersion(node), FIRST_WITH_OPTIONS);
    }

    /** The master ignores a move to the present node, so a script that repeats its command gets no error. */
    private List<MoveBlocker> blockers(ManagerStatus status, CompiledRules rules, String sid, String node) {
        if (status.servicesOn(node).containsKey(sid)) {
            return List.of();
        }
        Resource resource = requireNonNull(files.store.readResources().bySid().get(sid));
        return MoveBlocker.of(
                status,
                rules,
                sid,
                node,
                files.store.readGroups().apply(resource).failback(),
                other -> canHost(other, sid, rules));
    }

    /** Returns whether the master would fail the service and its partners back to this node. If not, its priority blocks no move. */
    private boolean canHost(String node, String sid, CompiledRules rules) {
        HaSnapshot snapshot = files.snapshot();
        Map<String, SortedSet<String>> objections = files.store.readObjections().nodesByService();
        return Stream.concat(Stream.of(sid), rules.positivePartners(sid).stream())
                .allMatch(
                        each -> !objections.getOrDefault(each, new TreeSet<>()).contains(node)
                                && new PlacementExplanation(files, snapshot, each).isFit(node));
    }

    private static HaException wrongData(String sid, String fault) {
        return new HaException("cannot move service '" + sid + "', because " + fault + ". " + DataDirectories.ADVICE
                + " That is noticed while it runs; otherwise run 'ha-manager accept-stale " + sid + "'.");
    }

    /** The service would be stopped here, fail there, and come back. */
    private static void requireNoObstacle(String sid, String node, Map<String, FailureReport> failures) {
        FailureReport report = ServiceIds.isHostService(sid) ? failures.get(sid) : null;
        if (report != null && report.isBlocked() && !report.hasGivenUp()) {
            throw new HaException("node '" + node + "' cannot run service '" + sid + "', because " + report.reason());
        }
    }

    void disarm(String mode) {
        files.requireReleasable(_ -> true);
        queue("disarm-ha " + mode);
    }

    void stop(ValidatedParameters parameters) {
        queue("stop " + managedService(parameters) + ' ' + parameters.number("timeout", 0));
    }

    void restart(ValidatedParameters parameters) {
        String sid = configuredService(parameters);
        ServiceEntry entry = entryFor("restart", sid);
        HaException.require(
                entry.state == ServiceState.STARTED,
                "cannot restart service '" + sid + "' in the state " + entry.state.word() + "; see 'ha-manager explain "
                        + sid + "'");
        queue("restart " + sid);
    }

    void cleanUp(ValidatedParameters parameters) {
        String sid = configuredService(parameters);
        ServiceEntry _ = entryFor("clean up", sid);
        queue("cleanup " + sid);
    }

    void acceptStale(ValidatedParameters parameters) {
        String sid = configuredService(parameters);
        ServiceEntry entry = entryFor("recover", sid);
        Objections objections = files.store.readObjections();
        if (entry.state == ServiceState.RECOVERY) {
            queue(StandbyData.ACCEPT + ' ' + sid);
        } else if (ServiceIds.isHostService(sid)
                && !entry.running
                && objections.copies().remove(sid) != null) {
            // Only a running service is observed, so nothing else would let this one move after its data has.
            host.files().write(PveStore.OBJECTIONS, objections.format());
        } else {
            throw new HaException(
                    "service '" + sid + "' does not wait for its data; see 'ha-manager explain " + sid + "'");
        }
    }

    /** Returns the service's entry, unless the master would drop a command that only this release has. */
    private ServiceEntry entryFor(String action, String sid) {
        ManagerStatus status = files.store.readManagerStatus();
        ServiceEntry entry = status.services.get(sid);
        String refusal = "cannot " + action + " service '" + sid + "', because ";
        if (entry == null || status.masterNode == null) {
            throw new HaException(refusal + "no master has taken it over yet");
        }
        HaException.require(
                status.disarm == null, refusal + "HA is disarmed; run 'ha-manager crm-command arm-ha' first");
        HaException.require(
                files.requiredLrmStatus(status.masterNode).isByQuorate(),
                refusal + "the master on node '" + status.masterNode
                        + "' is that of Proxmox VE; set the state to disabled and then to started instead");
        return entry;
    }

    private String managedService(ValidatedParameters parameters) {
        String sid = configuredService(parameters);
        files.requireNotInError(sid);
        return sid;
    }

    private String configuredService(ValidatedParameters parameters) {
        String sid = files.sid(parameters);
        Resource resource = files.store.readResources().bySid().get(sid);
        if (resource == null || !resource.isManaged()) {
            throw new HaException("resource '" + sid + "' is not HA managed");
        }
        files.requireNotPinned(sid);
        return sid;
    }

    void setMaintenance(String node, boolean isOn) {
        if (!files.members.presence().containsKey(node)) {
            throw unknown(node);
        }
        if (isOn) {
            requireMaintenancePossible(node);
        }
        queue(maintenanceCommand(node, isOn));
    }

    static String maintenanceCommand(String node, boolean isOn) {
        return (isOn ? "enable" : "disable") + "-node-maintenance " + node;
    }

    /** The master would ignore the request, and the operator would take the node for empty. */
    private void requireMaintenancePossible(String node) {
        // The queue is read first, so that a command which the master takes meanwhile is not missed.
        boolean isArming = files.store.isQueued("arm-ha");
        ManagerStatus status = files.store.readManagerStatus();
        String refusal = "cannot enable maintenance mode for node '" + node + "' - ";
        HaException.require(
                status.disarm == null || isArming,
                refusal + "HA stack is disarmed; run 'ha-manager crm-command arm-ha' first");
        HaException.require(status.nodes.containsKey(node), refusal + "no HA master has seen the node yet");
        HaException.require(
                status.isOnline(node) || status.stateOf(node) == NodeState.MAINTENANCE, refusal + "node is not online");
        StandbyData data = files.standbyData(status);
        status.servicesOn(node).forEach((sid, entry) -> {
            List<Optional<String>> faults = status.nodes.keySet().stream()
                    .filter(other -> !other.equals(node) && status.isOnline(other))
                    .map(other -> data.fault(sid, other))
                    .toList();
            if (entry.state == ServiceState.STARTED
                    && !faults.isEmpty()
                    && faults.stream().allMatch(Optional::isPresent)) {
                throw new HaException(refusal
                        + wrongData(sid, faults.getFirst().orElseThrow()).getMessage() + " Or stop the service first.");
            }
        });
    }

    private static HaException unknown(String node) {
        return new HaException("no such cluster node '" + node + "'");
    }

    void confirmOff(String node) {
        ManagerStatus status = files.store.readManagerStatus();
        // A node that was removed from the cluster can still have services that wait for it.
        if (!files.members.presence().containsKey(node)
                && !status.nodes.containsKey(node)
                && status.servicesOn(node).isEmpty()) {
            throw unknown(node);
        }
        requireAbsent(files.members, node);
        if (!files.members.presence().containsKey(node)) {
            requireNotRenamed(node);
            requireAwaited(status, node);
        }
        if (!files.members.isQuorate()) {
            throw new HaException("cannot confirm that node '" + node + "' is off, because this node has no quorum;"
                    + " if all absent nodes are powered off, lower the expected votes with 'pvecm expected' first");
        }
        // Only a master notices that the node returns, and without resources there is none.
        if (files.store.readResources().bySid().isEmpty()) {
            throw new HaException(
                    "the cluster has no HA resource, so nothing waits for node '" + node + "'; add the resource first");
        }
        files.change("", () -> {
            // The wait for the lock can be long enough for the node to return.
            ClusterMembers members = ClusterMembers.read(host.files());
            requireAbsent(members, node);
            requireOutsideRing(node);
            requireSilentGuard(host, node);
            files.store.confirmOff(
                    node,
                    LoginTickets.ROOT,
                    members.localNode(),
                    files.bootId(),
                    members.presence().keySet().stream()
                            .filter(each -> members.presence().getOrDefault(each, false))
                            .toList());
        });
        try {
            host.clusterLog().notice("HA: node '" + node + "' was confirmed to be powered off");
        } catch (IOException e) {
            console.warn("writing cluster log failed: " + e.getMessage());
        }
    }

    /** A machine that was renamed without {@code pvecm rename} runs the services of its former name until it reboots. */
    private void requireNotRenamed(String node) {
        LrmStatus former = files.requiredLrmStatus(node);
        for (String member : files.members.presence().keySet()) {
            if (isSameMachine(former, member)
                    && (files.members.presence().getOrDefault(member, false) || isInRing(member))) {
                throw new HaException(
                        "'" + node + "' is the former name of node '" + member
                                + "', which is running and may still have the services. Reboot that node, and then run this command again");
            }
        }
        if (Math.abs(host.time().instant().getEpochSecond() - former.timestamp()) <= HaStatusEntries.MAX_AGE_SECONDS) {
            throw new HaException(
                    "an HA manager has reported as '" + node + "' within the last " + HaStatusEntries.MAX_AGE_SECONDS
                            + " s, so the machine may be running under another name. If it is off, run this command again after that time");
        }
    }

    /** Returns whether the member wrote this status, and is not known to have rebooted since. */
    private boolean isSameMachine(LrmStatus former, String member) {
        GuardReport then = former.guard();
        if (then == null) {
            return false;
        }
        GuardReport now = files.requiredLrmStatus(member).guard();
        String boot = member.equals(files.members.localNode()) ? files.bootId() : now == null ? "" : now.boot();
        if (!boot.isEmpty() && !then.boot().isEmpty()) {
            return boot.equals(then.boot());
        }
        LeaseReport lease = then.lease();
        return lease != null && ClusterMembers.idOf(host.files(), member).equals(OptionalInt.of(lease.nodeId()));
    }

    private static void requireAwaited(ManagerStatus status, String node) {
        boolean isAwaited = status.requestsFencingOf(node)
                || !status.servicesOn(node).isEmpty()
                || (status.fencing != null && status.fencing.unprobed().contains(node));
        if (!isAwaited) {
            throw new HaException("node '" + node + "' was renamed or removed, and nothing waits for it");
        }
    }

    /** A node whose pmxcfs has stopped is offline for the file system, but its corosync shows that it has power. */
    private void requireOutsideRing(String node) {
        if (isInRing(node)) {
            throw new HaException("node '" + node
                    + "' is in corosync's ring at this moment, so it is not powered off; start pve-cluster there");
        }
    }

    /** A node whose corosync has stopped keeps its lease, and runs its services. */
    static void requireSilentGuard(HaHost host, String node) {
        HaException.require(
                ClusterMembers.idOf(host.files(), node).stream().noneMatch(host.guard()::hears),
                "the guard of node '" + node
                        + "' answers at this moment, so the node is not powered off; start corosync and pve-cluster there");
    }

    private boolean isInRing(String node) {
        OptionalInt id = ClusterMembers.idOf(host.files(), node);
        try {
            return id.isPresent() && host.ring().members().contains(id.getAsInt());
        } catch (OperationException e) {
            throw new HaException("cannot check that node '" + node + "' is absent - " + e.text(), e);
        }
    }

    private static void requireAbsent(ClusterMembers members, String node) {
        if (members.presence().getOrDefault(node, false)) {
            throw new HaException(
                    "node '" + node + "' is a member of the cluster at this moment, so it is not powered off");
        }
    }
}
