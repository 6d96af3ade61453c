package org.quorate.ha.crm;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeObservation;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * Rebuilds a status that has gone back in time from what the nodes run. No LRM starts, stops or resumes a service meanwhile, so the
 * status is in effect a fence request for each node that does not answer.
 */
final class StatusRebuild {
    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LeaseMode leases;

    /** Whether the operator's requests for maintenance and disarming are in doubt too, and not only the places of the services. */
    private final boolean hasOldRequests;

    /** When the nodes could first read the request, on this daemon's clock and on its guard's. */
    private long askedAtMillis = Long.MAX_VALUE;

    private long askedAtOnGuard = Long.MAX_VALUE;

    /** The nodes that have had a lease during the rebuild. They cannot have ended it with their services running. */
    private final Set<String> leased = new HashSet<>();

    StatusRebuild(HaEnvironment env, PartitionAuthority authority, LeaseMode leases, boolean hasOldRequests) {
        this.env = env;
        this.authority = authority;
        this.leases = leases;
        this.hasOldRequests = hasOldRequests;
    }

    void statusWritten() {
        askedAtMillis = Math.min(askedAtMillis, env.clock().monotonicMillis());
        leases.query().ifPresent(own -> askedAtOnGuard = Math.min(askedAtOnGuard, own.now()));
    }

    /**
     * Ends the rebuild if every node has answered or is proven to run nothing, and returns the other nodes.
     *
     * @throws HaException if a file cannot be used
     */
    SortedSet<String> advance(Round round) {
        SortedSet<String> missing = new TreeSet<>();
        SortedSet<String> answered = new TreeSet<>();
        SortedMap<String, String> hosts = new TreeMap<>();
        for (String node : env.view().members().keySet()) {
            NodeObservation answer = round.reports
                    .of(node)
                    .observation()
                    // An answer to an earlier rebuild may have come back with the old files, and lacks what the node
                    // has started since.
                    .filter(each -> each.inventoryTerm() == round.status.version.term())
                    .orElse(null);
            if (answer != null) {
                answered.add(node);
                answer.inventory()
                        .forEach(sid -> hosts.merge(
                                sid,
                                node,
                                (first, other) ->
                                        other.equals(round.resource(sid).home()) ? other : first));
            } else if (!cannotAnswer(round, node) && !runsNothing(round, node)) {
                missing.add(node);
            }
        }
        // A node that has not answered may run any service, so a single one keeps all services from being placed.
        if (missing.isEmpty() && round.mayAssign() && moveGuestFiles(round, hosts)) {
            round.status.services.forEach((sid, entry) -> restore(round, sid, entry, hosts.get(sid), answered));
            if (hasOldRequests) {
                restoreRequests(round, answered);
            }
            round.status.isRebuilding = false;
            env.log().notice("manager_status is rebuilt from what the nodes run");
        }
        return missing;
    }

    private long waitedMillis() {
        return Math.max(0, env.clock().monotonicMillis() - askedAtMillis);
    }

    /**
     * The LRM of Proxmox VE never answers, so the rebuild would never end. Only a file that was written after the
     * request shows such an LRM. An earlier one may be a backup from before the node's upgrade.
     */
    private boolean cannotAnswer(Round round, String node) {
        return round.reports.of(node).observation().isEmpty()
                && round.reports.silenceOf(node) < waitedMillis() - HaTimes.ROUND;
    }

    /** A silent node gets the time of a lock, of an extension and of a lease. That proves nothing if its report may be an old one. */
    private boolean runsNothing(Round round, String node) {
        if (authority.isConfirmedOff(node)) {
            return true;
        }
        if (leases.isRenewing(node)) {
            leased.add(node);
        }
        // The restored report may say "armed", while the node has since been disarmed, and runs its services with
        // nothing to reset it.
        boolean isPromiseKnown =
                authority.remembersReports() || leased.contains(node) || leases.hasReportedSince(node, askedAtMillis);
        // The node's watchdog may not have expired yet, it may have quorum on its own side, or it still has a lease
        // from this guard.
        if (!isPromiseKnown
                || Math.min(waitedMillis(), round.reports.silenceOf(node)) < HaTimes.RESET_BOUND
                || env.view().votes().relaxation() != QuorumRelaxation.NONE
                || leases.isHolder(node)) {
            return false;
        }
        GuardReport guard = round.reports.of(node).guard();
        if (leases.mayBePaused(guard) && (guard == null || guard.state().isArmed())) {
            return false;
        }
        if (guard == null) {
            return true;
        }
        // Time ends neither the services that an LRM has left running, nor those of a node that promises no reset. A
        // lease can also live on the grants of other guards.
        return guard.running().isEmpty()
                && guard.state() != GuardState.LEASED_WITHOUT_RESET
                && (!(leases.isOn() || guard.state().isLeased())
                        || leases.roster()
                                .filter(roster -> leases.hasExpired(node, roster.votes(), askedAtOnGuard))
                                .isPresent());
    }

    /** Returns whether the file of each guest is on the node that runs the guest. */
    private boolean moveGuestFiles(Round round, SortedMap<String, String> hosts) {
        for (Map.Entry<String, String> running : hosts.entrySet()) {
            String sid = running.getKey();
            String home = round.resource(sid).home();
            // The backup has put the file back on the guest's former node, which would start a second instance.
            if (home != null && !home.equals(running.getValue())) {
                if (!round.mayMove(sid)) {
                    return false;
                }
                env.log()
                        .notice("moving the configuration of '" + sid + "' to node '" + running.getValue()
                                + "', which runs it");
                round.moveGuestFile(sid, home, running.getValue());
            }
        }
        return true;
    }

    private void restore(Round round, String sid, ServiceEntry entry, @Nullable String host, Set<String> answered) {
        if (host == null && entry.runState == RunState.PROBING) {
            // The answers to the old probe may have come back as well, and deny a unit that has been started since.
            entry.uid = Round.newUid(env);
            return;
        }
        String node = host != null
                ? host
                : Objects.requireNonNullElse(round.resource(sid).home(), entry.node);
        // A guest may have arrived by live migration after its node had answered. If it counted as stopped, the loss of
        // that node would release it without any proof.
        boolean mayRun = host != null
                || (answered.contains(node) ? ServiceIds.migratesLive(sid) : mayRunUnguarded(round, entry, node));
        entry.runState = mayRun ? RunState.UNKNOWN : RunState.STOPPED;
        entry.failedNodes = List.of();
        entry.maintenanceNode = null;
        round.renewToken(sid, entry);
        round.changeOn(
                sid,
                entry,
                host == null && entry.state == ServiceState.ERROR ? ServiceState.ERROR : round.nextSteadyState(sid),
                node);
    }

    /** The silence of a node proves the end only of what its watchdog or its lease has covered. */
    private boolean mayRunUnguarded(Round round, ServiceEntry entry, String node) {
        return entry.runState == RunState.UNKNOWN
                || round.reports.of(node).guard() == null
                || cannotAnswer(round, node)
                || !env.view().members().containsKey(node);
    }

    /**
     * The mode of an LRM tells what the last binding status had asked of it. A backup must not arm the watchdogs, or end a maintenance,
     * while the operator works on the network or the node.
     */
    private static void restoreRequests(Round round, Set<String> answered) {
        ManagerStatus status = round.status;
        answered.forEach(
                node -> status.maintenanceRequests.put(node, round.reports.modeOf(node) == LrmMode.MAINTENANCE));
        boolean isDisarmed = answered.stream().anyMatch(node -> round.reports.modeOf(node) == LrmMode.DISARM);
        status.disarm = isDisarmed ? new Disarm(status.disarm == null ? "ignore" : status.disarm.mode(), false) : null;
    }
}
