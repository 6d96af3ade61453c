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

    /** Takes note that every node of the partition can now read this status. */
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

    /** Takes note that the request to fence the node has ended. */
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
        if (lock == null) {
            return Optional.of(FenceWait.TIMEOUT);
        }
        VoteStatus votes = env.view().votes();
        if (!authority.areWritesBinding(votes)) {
            return Optional.of(votes.relaxation().isConfigured() ? FenceWait.NO_TAKEOVER : FenceWait.NO_MAJORITY);
        }
        if (authority.isConfirmedOff(node)) {
            return Optional.empty();
        }
        if (!authority.isUpToDate(votes)) {
            return Optional.of(FenceWait.TIMEOUT);
        }
        if (isOff) {
            return Optional.empty();
        }
        LrmStatus status = env.store().readLrmStatus(node);
        GuardReport guard = status.guard();
        if (leases.isHolder(node) && (guard == null || !guard.state().isLeased())) {
            // The file may be an old one.
            return Optional.of(FenceWait.LEASE);
        }
        if (services.entrySet().stream()
                .allMatch(each -> isStopped(each.getKey(), each.getValue().runState, status, lock))) {
            return Optional.empty();
        }
        boolean hasUnknown = services.values().stream().anyMatch(entry -> entry.runState == RunState.UNKNOWN);
        if (guard != null && guard.state().isLeased()) {
            return leaseObstacle(node, guard, hasUnknown);
        }
        if (votes.relaxation() != QuorumRelaxation.NONE
                || (guard != null && guard.state() == GuardState.ARMED_WITHOUT_MAJORITY)) {
            return Optional.of(FenceWait.NO_TAKEOVER);
        }
        // A report may date from before the node's last boot. It covers a service only if the LRM has answered for it
        // since it arrived.
        if (!isGuarded(status, lock) || hasUnknown) {
            return Optional.of(FenceWait.UNGUARDED);
        }
        return asOfMillis - lock.sinceMillis() >= HaTimes.RESET_BOUND
                ? Optional.empty()
                : Optional.of(FenceWait.TIMEOUT);
    }

    private Optional<FenceWait> leaseObstacle(String node, GuardReport guard, boolean hasUnknown) {
        LeaseAtRequest lease = leaseAtRequest.get(node);
        GuardStatus own = leases.guard().orElse(null);
        if (own == null) {
            return Optional.of(FenceWait.LEASE);
        }
        if (lease == null || lease.state() != guard.state() || !lease.votes().equals(votesOf(guard))) {
            // An expiry from before this promise says nothing about it.
            leaseAtRequest.remove(node);
            return Optional.of(FenceWait.LEASE);
        }
        if (!hasLeaseExpired(node)) {
            boolean isOverdue = own.now() - lease.since() > LeaseTimes.withDrift(LeaseTimes.MAX_LEASE) + HaTimes.ROUND;
            return Optional.of(isOverdue ? FenceWait.LEASE_UNPROVEN : FenceWait.LEASE);
        }
        if (guard.state() != GuardState.LEASED) {
            return Optional.of(FenceWait.NO_RESET);
        }
        return hasUnknown ? Optional.of(FenceWait.UNGUARDED) : Optional.empty();
    }

    private static boolean isStopped(String sid, RunState runState, LrmStatus status, LockWatch.Sighting lock) {
        if (runState != RunState.LRM) {
            return runState == RunState.STOPPED;
        }
        GuardReport guard = status.guard();
        if (guard != null) {
            return guard.state() == GuardState.RELEASED && !guard.running().contains(sid);
        }
        // Proxmox's LRM releases its lock during a shutdown only if it has stopped every service.
        return status.state() == LrmState.ACTIVE
                && status.mode() == LrmMode.SHUTDOWN
                && lock.stamp().isEmpty();
    }

    private static boolean isGuarded(LrmStatus status, LockWatch.Sighting lock) {
        GuardReport guard = status.guard();
        // Proxmox's LRM reports nothing before it closes its watchdog, but it releases its lock first.
        return guard != null
                ? guard.state() == GuardState.ARMED
                : lock.stamp().isPresent()
                        && (status.state() == LrmState.ACTIVE || status.state() == LrmState.MAINTENANCE);
    }
}
