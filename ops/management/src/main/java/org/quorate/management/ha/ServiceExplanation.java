package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.management.peer.ApiJson;

/** Says why a service runs where it does, or why it does not run. */
final class ServiceExplanation {
    private final HaSnapshot snapshot;
    private final HaStatusEntries entries;
    private final String sid;
    private final boolean showsSecrets;
    private final PlacementExplanation placement;
    private final List<String> reasons = new ArrayList<>();

    private ServiceExplanation(HaFiles files, String sid) {
        this.snapshot = files.snapshot();
        this.entries = new HaStatusEntries(snapshot);
        this.sid = sid;
        this.showsSecrets = files.isRoot;
        this.placement = new PlacementExplanation(files, snapshot, sid);
    }

    /** Returns the members of the document {@code quorate.ha-explanation}. */
    static ObjectNode of(HaFiles files, String sid) {
        return new ServiceExplanation(files, sid).json();
    }

    private ObjectNode json() {
        Resource resource = snapshot.resource(sid).orElse(null);
        if (resource == null && snapshot.entry(sid).isEmpty()) {
            throw new HaException("resource '" + sid + "' is not HA managed");
        }
        addClusterConditions();
        ObjectNode json = ApiJson.object()
                .put("sid", sid)
                .put("node", entries.serviceNode(sid).orElse(null))
                .put("state", entries.serviceState(sid))
                .put("summary", sid + ' ' + summary(resource) + '.');
        ArrayNode nodes = ApiJson.MAPPER.createArrayNode();
        if (resource != null && resource.isManaged()) {
            reasons.addAll(new OptionsExplanation(snapshot, resource).sentences(showsSecrets));
            reasons.addAll(placement.rules());
            placement
                    .verdicts()
                    .forEach(verdict -> nodes.addObject()
                            .put("node", verdict.node())
                            .put("candidate", verdict.isCandidate())
                            .put("reason", verdict.reason()));
        }
        reasons.forEach(json.putArray("reasons")::add);
        return json.set("nodes", nodes);
    }

    private void addClusterConditions() {
        if (snapshot.isStale()) {
            reasons.addAll(FencingAdvice.warnings(snapshot));
        } else if (!snapshot.members().isQuorate()) {
            reasons.add("This node has no quorum, so what it knows may be out of date. Ask a node that has quorum.");
        } else if (snapshot.staleFiles().isPresent()) {
            FencingAdvice.staleFiles(snapshot).ifPresent(reasons::add);
        } else if (!entries.isMasterActive()) {
            reasons.add(
                    "No master is active, so no service is started, moved or recovered, and this state may be out of date. If that"
                            + " lasts more than three minutes, see 'journalctl -u quorate-ha' on the nodes.");
        } else if (ServiceIds.isHostService(sid) && snapshot.status().fencing == null) {
            reasons.add(
                    "The master on " + snapshot.status().masterNode + " is that of Proxmox VE, which does not manage "
                            + (ServiceIds.isUnit(sid) ? "systemd units." : ServiceIds.type(sid) + " resources."));
        }
        Disarm disarm = snapshot.status().disarm;
        if (disarm != null) {
            reasons.add(
                    "HA is " + disarm.state() + " with the resource mode '" + disarm.mode()
                            + "', so no service is started, moved or recovered. Run 'ha-manager crm-command arm-ha' to resume.");
        }
    }

    /** Returns a predicate about the service, and adds the reasons for it. */
    private String summary(@Nullable Resource resource) {
        if (resource == null) {
            return because(
                    "was removed from the configuration",
                    "The master forgets it in its next round, and does not stop it.");
        }
        if (!resource.isManaged()) {
            return because(
                    "is ignored",
                    "The HA manager neither starts nor stops it. " + request("started") + " to manage it.");
        }
        if (resource.home() == null && !ServiceIds.isHostService(sid)) {
            return because(
                    "cannot run",
                    "No node has a guest with this number. Restore it, or run 'ha-manager remove " + sid + "'.");
        }
        ServiceEntry entry = snapshot.entry(sid).orElse(null);
        if (entry == null) {
            return because("is queued", "No master has taken it over yet. An active master does that within 10 s.");
        }
        String summary = ofEntry(resource, entry);
        addFailures(resource);
        reasons.addAll(entries.notices(sid));
        snapshot.lrms().forEach((node, lrm) -> {
            if (lrm.guard() != null && lrm.guard().strays().sids().contains(sid)) {
                reasons.add("The LRM of " + node + " has found it running there, although it belongs to " + entry.node
                        + ". See 'journalctl -u quorate-ha' on " + node + '.');
            }
        });
        if (!entry.command.isEmpty()) {
            reasons.add("The command '" + String.join(" ", entry.command) + "' is pending.");
        }
        return summary;
    }

    private void addFailures(Resource resource) {
        SortedMap<String, FailureReport> failures = entries.failures(sid);
        failures.forEach((node, report) ->
                reasons.add("It has had " + HaStatusEntries.failureCount(node, report) + ": " + report.reason() + '.'));
        if (!failures.isEmpty()) {
            reasons.add("A node forgets its failures " + resource.options().failureSeconds()
                    + " s after the last one, or when you run 'ha-manager cleanup " + sid + "'.");
        }
    }

    private String ofEntry(Resource resource, ServiceEntry entry) {
        if (entry.runState == RunState.PROBING) {
            reasons.add("The master first asks every node whether it already runs the service.");
            Optional.ofNullable(snapshot.status().fencing)
                    .ifPresent(report ->
                            report.unprobed().forEach(node -> reasons.add(FencingAdvice.unprobed(snapshot, node))));
            return "is not placed yet";
        }
        return switch (entry.state) {
            case STARTED -> started(resource, entry);
            case REQUEST_START -> afterNode(entry, "is about to start on " + entry.node);
            case REQUEST_STOP -> afterNode(entry, "is being stopped on " + entry.node);
            case MIGRATE, RELOCATE, REQUEST_START_BALANCE ->
                afterNode(entry, "is moving from " + entry.node + " to " + entry.target);
            case STOPPED ->
                resource.state() == RequestedState.STARTED
                        ? afterNode(entry, "is about to start on " + entry.node)
                        : because(
                                "is stopped on " + entry.node,
                                "Its requested state is '" + resource.state().word() + "'. " + request("started")
                                        + " to start it.");
            case FREEZE ->
                because(
                        "is unmanaged (state freeze) on " + entry.node,
                        snapshot.status().disarm != null
                                ? "It keeps its state while HA is disarmed."
                                : "The LRM of " + entry.node
                                        + " is restarting, or the node was shut down with a policy that keeps its services there."
                                        + " It resumes when that LRM is active again. It is recovered only if you power the node off and run"
                                        + " 'ha-manager confirm-off " + entry.node + "'.");
            case FENCE -> because("waits until " + entry.node + " is fenced", fencing(entry.node));
            case RECOVERY ->
                !entry.hold.isEmpty()
                        ? "waits for the data on " + entry.node
                        : because(
                                "waits for a node on which to recover",
                                entry.node + " is fenced. "
                                        + (placement.hasCandidate()
                                                ? "The master recovers the service in its next round."
                                                : "No node can take the service; bring a node back, or change the rules."));
            case ERROR -> error(resource, entry);
        };
    }

    private String started(Resource resource, ServiceEntry entry) {
        NodeState state = snapshot.status().stateOf(entry.node);
        if (state != NodeState.ONLINE && state != NodeState.MAINTENANCE) {
            return afterNode(entry, "was last known to run on " + entry.node);
        }
        if (!entry.failedNodes.isEmpty()) {
            reasons.add("It has failed to start on " + String.join(", ", entry.failedNodes) + '.');
        }
        if (resource.state() != RequestedState.STARTED) {
            return afterNode(entry, "is about to be stopped on " + entry.node);
        }
        if (entry.isFailing) {
            reasons.add(
                    "It cannot move to a better node now (max_relocate " + resource.maxRelocate()
                            + "). It is left running if it runs, and is tried again after a back-off, so the error ends with its cause.");
            return afterNode(entry, "has failed on " + entry.node);
        }
        List<String> waiting = new OptionsExplanation(snapshot, resource).waiting(entry);
        if (!waiting.isEmpty()) {
            reasons.addAll(waiting);
            return afterNode(entry, "waits to start on " + entry.node);
        }
        FailedMove move = entry.failedMove;
        long backoffSeconds = move == null || !snapshot.status().isOnline(move.target())
                ? 0
                : move.backoffLeft(sid, snapshot.now().toEpochSecond());
        reasons.add(
                backoffSeconds == 0
                        ? placement.whyOn(entry)
                        : "After the failed move, the master does not move it on its own for another " + backoffSeconds
                                + " s. Fix the cause, and run 'ha-manager cleanup " + sid + "' to end that wait.");
        return afterNode(entry, (entry.running ? "runs on " : "is starting on ") + entry.node);
    }

    /** Adds what keeps the service's node from carrying out the master's instruction. */
    private String afterNode(ServiceEntry entry, String summary) {
        NodeState state = snapshot.status().stateOf(entry.node);
        String lrm = entries.lrmState(entry.node).orElse("unable to read lrm status");
        if (state != NodeState.ONLINE && state != NodeState.MAINTENANCE) {
            reasons.add(entry.node + " is not in the master's partition. The master fences it "
                    + (snapshot.isLeased(entry.node) ? "when its lease has expired." : "after 60 s of absence."));
        } else if (!lrm.equals("active") && !lrm.equals("maintenance mode")) {
            reasons.add("The LRM of " + entry.node + " is not active (" + lrm
                    + "). If that lasts more than three minutes, see 'journalctl -u quorate-ha' on that node.");
        }
        FencingAdvice.withoutWatchdog(snapshot, entry.node).ifPresent(reasons::add);
        FencingAdvice.detached(snapshot, entry.node).ifPresent(reasons::add);
        return summary;
    }

    private String fencing(String node) {
        FenceWait wait = Optional.ofNullable(snapshot.status().fencing)
                .map(report -> report.waiting().get(node))
                .orElse(null);
        if (wait == null && snapshot.isLeased(node)) {
            return FencingAdvice.waiting(node, FenceWait.LEASE);
        }
        return wait == null
                ? "The master recovers the service when it gets the lock of " + node
                        + ", which expires 120 s after its last renewal."
                : FencingAdvice.waiting(node, wait);
    }

    private String error(Resource resource, ServiceEntry entry) {
        reasons.add(
                entry.failedNodes.isEmpty()
                        ? "A stop or a move has failed, so it may still run."
                        : "It has failed to start on " + String.join(", ", entry.failedNodes) + " (max_restart "
                                + resource.maxRestart() + ", max_relocate " + resource.maxRelocate() + ").");
        return because(
                "is in the error state on " + entry.node,
                resource.state() == RequestedState.DISABLED
                        ? "It is disabled, so the master clears the error in its next round."
                        : "The HA manager does not touch it any more. Find the cause in the journal of " + entry.node
                                + ". " + request("disabled")
                                + " to clear the error, and then set the state to started."
                                + (snapshot.lrm(String.valueOf(snapshot.status().masterNode))
                                                .isByQuorate()
                                        ? " 'ha-manager cleanup " + sid + "' does both."
                                        : ""));
    }

    private String request(String state) {
        return "Run 'ha-manager set " + sid + " --state " + state + "'";
    }

    private String because(String summary, String reason) {
        reasons.add(reason);
        return summary;
    }
}
