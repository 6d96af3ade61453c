package org.quorate.ha.crm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;

/** Keeps the states of the nodes in manager_status, and remembers when each was last present (spec 75 §4.5). */
final class NodeStates {
    private static final long GONE_LIFETIME_MILLIS = 3_600_000;

    /** After a containment, the manager of a node needs a restart and a few rounds before it asks for a lease again. */
    private static final long RESUME_MILLIS = 45_000;

    /** A node that has been in the ring all along needs only the restart. */
    private static final long RESTART_MILLIS = 10_000;

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final LrmReports reports;
    private final PartitionAuthority authority;
    private final Predicate<String> isOff;

    /** Until when each node in the ring may be without a lease. */
    private final Map<String, Long> excusedUntil = new HashMap<>();

    private SortedMap<String, Boolean> working = new TreeMap<>();
    private final ManagerStatus status;
    private final Map<String, Long> lastPresent = new HashMap<>();

    NodeStates(
            HaEnvironment env,
            ManagerStatus status,
            LeaseMode leases,
            LrmReports reports,
            PartitionAuthority authority,
            Predicate<String> isOff) {
        this.authority = authority;
        this.isOff = isOff;
        this.leases = leases;
        this.reports = reports;
        this.env = env;
        this.status = status;
    }

    void update(SortedMap<String, Boolean> inRing) {
        SortedMap<String, Boolean> members = new TreeMap<>(inRing);
        excusedUntil.keySet().removeIf(node -> !inRing.getOrDefault(node, false));
        members.replaceAll((node, present) -> present && !hasAbandonedServices(node));
        working = members;
        members.forEach((node, present) -> {
            if (present) {
                lastPresent.put(node, env.clock().monotonicMillis());
                boolean drained = reports.modeOf(node) == LrmMode.MAINTENANCE;
                set(
                        node,
                        switch (status.stateOf(node)) {
                            case ONLINE, MAINTENANCE -> drained ? NodeState.MAINTENANCE : NodeState.ONLINE;
                            case UNKNOWN, GONE -> NodeState.ONLINE;
                            // Only Fencing ends a request. A node that returns may already have stopped updating its
                            // watchdog, and must get no service.
                            case FENCE -> NodeState.FENCE;
                        });
            }
        });
        for (String node : List.copyOf(status.nodes.keySet())) {
            if (!members.getOrDefault(node, false)) {
                updateAbsent(node, members.containsKey(node), reports.modeOf(node));
            }
        }
    }

    /** A node can be in the ring while its services stay contained, because its manager has not come back or cannot protect them. */
    private boolean hasAbandonedServices(String node) {
        GuardReport guard = reports.of(node).guard();
        // The LRM has ended its lease and runs nothing, and it has stopped or cannot protect services. The node stays
        // in the ring, so its services would otherwise be down without ever being recovered.
        boolean hasGivenUp = guard != null
                && guard.lease() != null
                && guard.state() == GuardState.RELEASED
                && guard.running().isEmpty()
                && (!guard.canRunServices() || reports.silenceOf(node) > HaTimes.FENCE_DELAY + HaTimes.ROUND);
        if (hasGivenUp && status.activeServicesOf(node) > 0 && !node.equals(env.node())) {
            return true;
        }
        if (!reports.isLeased(node) || node.equals(env.node())) {
            excusedUntil.remove(node);
            return false;
        }
        long now = env.clock().monotonicMillis();
        long until = excusedUntil.computeIfAbsent(node, _ -> now + RESUME_MILLIS);
        // The node runs its services, or this master cannot tell. If the renewals end, its manager first gets the time
        // to restart.
        if (leases.guard().isEmpty() || leases.isRenewing(node)) {
            excusedUntil.put(node, Math.max(until, now + RESTART_MILLIS));
            return false;
        }
        // The guard no longer renews, and the LRM is silent, as when the manager hangs. An LRM that still writes may be
        // extending the lease through the files.
        return now >= until
                && reports.silenceOf(node) >= RESUME_MILLIS
                && (!leases.options().hasProxmoxTiming() || isLeaseEnding(node));
    }

    /** Returns whether the node is in the ring, and has not abandoned its services. */
    boolean isWorking(String node) {
        return working.getOrDefault(node, false);
    }

    private void updateAbsent(String node, boolean member, LrmMode mode) {
        if (status.stateOf(node) == NodeState.GONE && isAbsentFor(node, GONE_LIFETIME_MILLIS)) {
            env.log().notice("deleting gone node '" + node + "', not a cluster member anymore.");
            status.nodes.remove(node);
            lastPresent.remove(node);
            return;
        }
        set(
                node,
                switch (status.stateOf(node)) {
                    case ONLINE -> NodeState.UNKNOWN;
                    case MAINTENANCE -> mode == LrmMode.MAINTENANCE ? NodeState.MAINTENANCE : NodeState.UNKNOWN;
                    case UNKNOWN -> member ? NodeState.UNKNOWN : NodeState.GONE;
                    case FENCE, GONE -> status.stateOf(node);
                });
    }

    void set(String node, NodeState state) {
        NodeState former = status.stateOf(node);
        if (state != former) {
            status.nodes.put(node, state);
            env.log().info("node '" + node + "': state changed from '" + former.word() + "' => '" + state.word() + "'");
            if (state == NodeState.MAINTENANCE || (former == NodeState.MAINTENANCE && state == NodeState.ONLINE)) {
                env.event(
                        HaEvent.Kind.MAINTENANCE,
                        "",
                        node,
                        "Node " + node + (state == NodeState.ONLINE ? " left" : " entered") + " maintenance.");
            }
        }
    }

    /** Returns whether the node has been away for so long that its services are to be fenced. */
    boolean isLost(String node) {
        // A node that is known to be off cannot return with running services, so no delay would spare anything.
        if (!isWorking(node) && isOff.test(node)) {
            return true;
        }
        if (reports.isLeased(node) && leases.guard().isPresent()) {
            // A node that has left the ring but renews its lease, as during a restart of corosync, still runs its
            // services. A request notifies the operator and keeps the node from extending its lease, so by default it
            // comes late.
            return !isWorking(node)
                    && !leases.isRenewing(node)
                    && (!leases.options().hasProxmoxTiming()
                            || isLeaseEnding(node)
                            || authority.isAbsentFor(node, HaTimes.FENCE_DELAY));
        }
        // A request to fence a node with a watchdog resets it, so that node gets Proxmox's minute.
        GuardReport guard = reports.of(node).guard();
        if (!leases.isOn() || guard == null || guard.state() != GuardState.RELEASED) {
            return isAbsentFor(node, HaTimes.FENCE_DELAY);
        }
        // A node that has stopped its services for a shutdown, or has given them up, runs nothing and fears no reset.
        // Waiting would only keep them down.
        boolean hasHandedOver = guard.running().isEmpty()
                && !isWorking(node)
                && (reports.modeOf(node) == LrmMode.SHUTDOWN || env.view().isPresent(node));
        return hasHandedOver
                || isAbsentFor(
                        node, Math.min(HaTimes.FENCE_DELAY, leases.options().failoverSeconds() * 1000L));
    }

    private boolean isLeaseEnding(String node) {
        return leases.remainingLease(node).orElse(0) <= 2 * HaTimes.ROUND;
    }

    private boolean isAbsentFor(String node, long millis) {
        long now = env.clock().monotonicMillis();
        // A new master counts from when it first asks, because the node may have left only a moment ago.
        return !status.isOnline(node) && now - lastPresent.computeIfAbsent(node, _ -> now) >= millis;
    }
}
