package org.quorate.ha.fencing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.HaTimes;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;

/**
 * Decides whether the services of a node in the state {@code fence} are proven not to run. docs/internals/ha-fencing.md has the argument.
 * One master has one judge.
 */
public final class TakeoverJudge {
    private final HaEnvironment env;
    private final LockWatch locks;
    private final PartitionAuthority authority;

    /**
     * The first look at each node's agent lock after the request to fence the node was written. An LRM that renews its lock later reads the
     * request, and does not update its watchdog, so later renewals do not matter.
     */
    private final Map<String, LockWatch.Sighting> lockAtRequest = new HashMap<>();

    /** What a node had promised after the request to fence it was written, and the time of that on the guard's clock. */
    private record LeaseAtRequest(GuardState state, String votes, long since) {}

    private final LeaseMode leases;
    private final Map<String, LeaseAtRequest> leaseAtRequest = new HashMap<>();

    public TakeoverJudge(HaEnvironment env, LockWatch locks, PartitionAuthority authority, LeaseMode leases) {
        this.leases = leases;
        this.env = env;
        this.locks = locks;
        this.authority = authority;
    }

    /**
     * Notes that every node of the partition can now read this status. The proofs count from here, and not from the master's decision:
     * until the request is in the file, a node that returns renews its lock or resumes its services, and nothing forbids it.
     */
    public void statusWritten(ManagerStatus status) {
        status.nodes.forEach((node, state) -> {
            if (state == NodeState.FENCE) {
                lockAtRequest.computeIfAbsent(node, _ -> locks.observe(Locks.agent(node)));
                if (leases.isPossible() && !leaseAtRequest.containsKey(node)) {
                    noteLease(node);
                }
            }
        });
        leases.watch(leaseAtRequest.keySet());
    }

    private void noteLease(String node) {
        GuardReport guard = env.store().readLrmStatus(node).guard();
        if (guard != null && guard.state().isLeased()) {
            leases.query()
                    .ifPresent(own ->
                            leaseAtRequest.put(node, new LeaseAtRequest(guard.state(), votesOf(guard), own.now())));
        }
    }

    private static String votesOf(GuardReport guard) {
        return guard.lease() == null ? "unknown" : guard.lease().votes();
    }

    /** Returns whether the guard's last answer shows that the lease of this node has expired since the request to fence it. */
    public boolean hasLeaseExpired(String node) {
        LeaseAtRequest lease = leaseAtRequest.get(node);
        return lease != null && leases.hasExpired(node, lease.votes(), lease.since());
    }

    /**
     * Returns whether this CRM has seen the node's agent lock unchanged for its whole lifetime. The file system can take two minutes
     * longer: a node that rejoins counts the age of each lock from its return, and the node with the lowest id decides about expiries.
     */
    public boolean hasAgentLockExpired(String node) {
        LockWatch.Sighting lock = locks.observe(Locks.agent(node));
        return lock.stamp().isPresent() && env.clock().monotonicMillis() - lock.sinceMillis() >= HaTimes.LOCK_LIFETIME;
    }

    /**
     * Forgets the node's request. If the node returns, runs services and is lost again, the old sighting would let the master recover them
     * at once.
     */
    public void requestEnded(String node) {
        lockAtRequest.remove(node);
        leaseAtRequest.remove(node);
    }

    /**
     * Returns what keeps the services from being recovered, or nothing if only the node's agent lock is still needed.
     *
     * @param services the node's entries in the state {@code fence}
     * @param asOfMillis when the master began its last renewal of its own lock; its files are at least as new as that
     * @param isOff whether a tested fence device has reported that the node is off
     * @throws HaException if a file or the votes cannot be read
     */
    public Optional<FenceWait> obstacle(
            String node, Map<String, ServiceEntry> services, long asOfMillis, boolean isOff) {
        LockWatch.Sighting lock = lockAtRequest.get(node);
        // The request is not written yet, so the node could still return and start its services without seeing it.
        if (lock == null) {
            return Optional.of(FenceWait.TIMEOUT);
        }
        VoteStatus votes = env.view().votes();
        // Both sides of a partition have quorum, as with two_node, or the absent nodes can keep each other's leases
        // alive. They never read the request, so a service that is recovered here would also go on running there.
        if (!authority.areWritesBinding(votes)) {
            return Optional.of(votes.relaxation().isConfigured() ? FenceWait.NO_TAKEOVER : FenceWait.NO_MAJORITY);
        }
        // A confirmation is the way out of every wait below, for example when the node had no watchdog open.
        if (authority.isConfirmedOff(node)) {
            return Optional.empty();
        }
        // The QDevice's vote has just moved here, or these nodes have just booted. Their files may name this node for a
        // service that the other side has since moved, so a proof about this node would not show that the service has
        // stopped.
        if (!authority.isUpToDate(votes)) {
            return Optional.of(FenceWait.TIMEOUT);
        }
        if (isOff) {
            return Optional.empty();
        }
        LrmStatus status = env.store().readLrmStatus(node);
        GuardReport guard = status.guard();
        // A restored backup shows the node as released or armed, while its guard still renews a lease and runs the
        // services. By that file, they would be recovered at once or after the time of a watchdog that is not open.
        if (leases.isHolder(node) && (guard == null || !guard.state().isLeased())) {
            return Optional.of(FenceWait.LEASE);
        }
        // The node has shut down cleanly, or its services were stopped. No watchdog will ever expire for them, and none
        // has to.
        if (services.entrySet().stream()
                .allMatch(each -> isStopped(each.getKey(), each.getValue().runState, status, lock))) {
            return Optional.empty();
        }
        boolean hasUnknown = services.values().stream().anyMatch(entry -> entry.runState == RunState.UNKNOWN);
        if (guard != null && guard.state().isLeased()) {
            return leaseObstacle(node, guard, hasUnknown);
        }
        // With two_node or lowered expected votes, the absent node may have quorum too. It then renews its lock in its
        // own copy of the files, and is never reset, although the lock looks abandoned here.
        if (votes.relaxation() != QuorumRelaxation.NONE
                || (guard != null && guard.state() == GuardState.ARMED_WITHOUT_MAJORITY)) {
            return Optional.of(FenceWait.NO_TAKEOVER);
        }
        // The LRM had closed its watchdog for an upgrade, so nothing resets the node. Or it has never answered for a
        // service: the report "armed" may then date from before the node's last boot, and the operator may have started
        // the guest by hand since. Proxmox's manager would run that guest twice.
        if (!isGuarded(status, lock) || hasUnknown) {
            return Optional.of(FenceWait.UNGUARDED);
        }
        // The hypervisor has paused the node for a snapshot. It would continue its services after their recovery.
        if (leases.mayBePaused(guard)) {
            return Optional.of(FenceWait.VIRTUAL_MACHINE);
        }
        // Only the time up to the master's last renewal counts. A master that was paused or cut off since then has old
        // files, and would count a time in which the node may have been given its services back by a successor.
        return asOfMillis - lock.sinceMillis() >= HaTimes.RESET_BOUND
                ? Optional.empty()
                : Optional.of(FenceWait.TIMEOUT);
    }

    private Optional<FenceWait> leaseObstacle(String node, GuardReport guard, boolean hasUnknown) {
        LeaseAtRequest lease = leaseAtRequest.get(node);
        GuardStatus own = leases.guard().orElse(null);
        // This node's guard does not answer, and only its clock can place an expiry after the request.
        if (own == null) {
            return Optional.of(FenceWait.LEASE);
        }
        // The node has changed from a lock to a lease, or to other votes, since the request was noted. An expiry from
        // before that says nothing about the new lease, so the next write begins the proof again.
        if (lease == null || lease.state() != guard.state() || !lease.votes().equals(votesOf(guard))) {
            leaseAtRequest.remove(node);
            return Optional.of(FenceWait.LEASE);
        }
        // The node may be cut off from the master only, and still run its services on the grants of other guards. Once
        // the longest lease has passed, the operator is told that waiting may not help.
        if (!hasLeaseExpired(node)) {
            boolean isOverdue = own.now() - lease.since() > LeaseTimes.withDrift(LeaseTimes.MAX_LEASE) + HaTimes.ROUND;
            return Optional.of(isOverdue ? FenceWait.LEASE_UNPROVEN : FenceWait.LEASE);
        }
        // The node has no reliable watchdog, or is a virtual machine. If its guard hangs, the services outlive the
        // lease.
        if (guard.state() != GuardState.LEASED) {
            return Optional.of(FenceWait.NO_RESET);
        }
        // A guest that has just been added, or has arrived by live migration, may run without being on the guard's
        // list.
        return hasUnknown ? Optional.of(FenceWait.UNGUARDED) : Optional.empty();
    }

    private static boolean isStopped(String sid, RunState runState, LrmStatus status, LockWatch.Sighting lock) {
        // The LRM's report cannot clear a service of which it knows nothing, such as a guest that the operator started
        // by hand.
        if (runState != RunState.LRM) {
            return runState == RunState.STOPPED;
        }
        GuardReport guard = status.guard();
        if (guard != null) {
            // An armed LRM may have started the service after its last write. A released one starts nothing before it
            // writes again, but leaves services running for an upgrade, and lists those.
            return guard.state() == GuardState.RELEASED && !guard.running().contains(sid);
        }
        // Proxmox's LRM releases its lock during a shutdown only if it has stopped every service.
        return status.state() == LrmState.ACTIVE
                && status.mode() == LrmMode.SHUTDOWN
                && lock.stamp().isEmpty();
    }

    private static boolean isGuarded(LrmStatus status, LockWatch.Sighting lock) {
        GuardReport guard = status.guard();
        // Proxmox's LRM reports nothing before it closes its watchdog, but it releases its lock first. If it has done
        // so for an upgrade, its file still says "active", while its guests run on and nothing would reset the node.
        return guard != null
                ? guard.state() == GuardState.ARMED
                : lock.stamp().isPresent()
                        && (status.state() == LrmState.ACTIVE || status.state() == LrmState.MAINTENANCE);
    }
}
