package org.quorate.simulation.ha;

import java.util.HashSet;
import java.util.Set;
import org.quorate.base.RandomSource;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.SimulatedCluster;

/** Carries the heartbeats of one machine's guard over all links, with the faults that the ring's datagrams meet there. */
final class HeartbeatNetwork {
    private static final int MILLION = 1_000_000;

    private final HaSimulation all;
    private final HaMachine from;
    private final RandomSource random;
    private final Set<Route> blocked = new HashSet<>();

    private record Route(int nodeId, int link) {}

    HeartbeatNetwork(HaSimulation all, HaMachine from, RandomSource random) {
        this.all = all;
        this.from = from;
        this.random = random;
    }

    /** Blocks or unblocks the selected paths for heartbeats alone, as a firewall does. */
    void setBlocked(SimulatedCluster.PathSelection paths, boolean isBlocked) {
        for (HaMachine to : all.machines()) {
            for (int link = 0; link < from.links(); link++) {
                if (!paths.includes(from.nodeId(), to.nodeId(), link)) {
                    continue;
                }
                if (isBlocked) {
                    blocked.add(new Route(to.nodeId(), link));
                } else {
                    blocked.remove(new Route(to.nodeId(), link));
                }
            }
        }
    }

    /** Returns whether heartbeats can get to the other machine. */
    boolean reaches(HaMachine to) {
        for (int link = 0; link < from.links(); link++) {
            if (isOpen(to.nodeId(), link)) {
                return from.node().isAddressed()
                        && to.node().isAddressed()
                        && !to.node().isRejecting();
            }
        }
        return false;
    }

    private boolean isOpen(int nodeId, int link) {
        return !all.cluster().path(from.nodeId(), nodeId, link).cut()
                && (blocked.isEmpty() || !blocked.contains(new Route(nodeId, link)));
    }

    void send(int nodeId, Heartbeat heartbeat) {
        HaMachine to = all.machine(nodeId);
        for (int link = 0; link < from.links() && from.node().isAddressed(); link++) {
            PathFaults path = all.cluster().path(from.nodeId(), nodeId, link);
            // A damaged heartbeat fails its authentication, and so is lost too.
            if (isOpen(nodeId, link)
                    && !happens(path.loss() + path.bursts() * path.burstDatagrams() + path.corruption())) {
                deliver(to, heartbeat, path);
                if (happens(path.duplication())) {
                    deliver(to, heartbeat, path);
                }
            }
        }
    }

    private void deliver(HaMachine to, Heartbeat heartbeat, PathFaults path) {
        long nanos = path.delayNanos()
                + upTo(path.jitterNanos())
                + (happens(path.reordering()) ? upTo(path.reorderNanos()) : 0);
        all.schedule(nanos, () -> {
            SimulatedGuardProcess receiver = to.guardProcess();
            if (receiver != null && to.node().isAddressed() && !to.node().isRejecting()) {
                receiver.receive(heartbeat);
            }
        });
    }

    private boolean happens(double probability) {
        return probability > 0 && random.nextInt(MILLION) < probability * MILLION;
    }

    private long upTo(long nanos) {
        return nanos == 0 ? 0 : Math.floorMod(random.nextLong(), nanos);
    }
}
