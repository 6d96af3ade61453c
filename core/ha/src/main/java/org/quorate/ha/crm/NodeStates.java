package org.quorate.ha.crm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.LeaseMode;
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

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final LrmReports reports;

    /** When each node in the ring last came into it, or renewed its lease. */
    private final Map<String, Long> lastActive = new HashMap<>();

    private SortedMap<String, Boolean> working = new TreeMap<>();
    private final ManagerStatus status;
    private final Map<String, Long> lastPresent = new HashMap<>();

    NodeStates(HaEnvironment env, ManagerStatus status, LeaseMode leases, LrmReports reports) {
        this.leases = leases;
        this.reports = reports;
        this.env = env;
        this.status = status;
    }

    void update(SortedMap<String, Boolean> inRing) {
        SortedMap<String, Boolean> members = new TreeMap<>(inRing);
        lastActive.keySet().removeIf(node -> !inRing.getOrDefault(node, false));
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
        boolean hasGivenUp = guard != null
                && guard.lease() != null
                && guard.state() == GuardState.RELEASED
                && guard.running().isEmpty()
                && !guard.canRunServices();
        if (hasGivenUp && status.activeServicesOf(node) > 0 && !node.equals(env.node())) {
            return true;
        }
        if (!reports.isLeased(node) || node.equals(env.node())) {
            lastActive.remove(node);
            return false;
        }
        long now = env.clock().monotonicMillis();
        if (leases.guard().isEmpty() || leases.isRenewing(node)) {
            lastActive.put(node, now);
        }
        return Math.min(now - lastActive.computeIfAbsent(node, _ -> now), reports.silenceOf(node)) >= RESUME_MILLIS;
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
        if (reports.isLeased(node) && leases.guard().isPresent()) {
            return !isWorking(node) && !leases.isRenewing(node);
        }
        // A request to fence a node with a watchdog resets it, so that node gets Proxmox's minute.
        GuardReport guard = reports.of(node).guard();
        boolean isSafeToAsk = leases.isOn() && guard != null && guard.state() == GuardState.RELEASED;
        return isAbsentFor(node, isSafeToAsk ? leases.options().failoverSeconds() * 1000L : HaTimes.FENCE_DELAY);
    }

    private boolean isAbsentFor(String node, long millis) {
        long now = env.clock().monotonicMillis();
        // A new master counts from when it first asks.
        return !status.isOnline(node) && now - lastPresent.computeIfAbsent(node, _ -> now) >= millis;
    }
}
