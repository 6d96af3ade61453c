package org.quorate.simulation.ha;

import org.quorate.base.RandomSource;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.simulation.PathFaults;

/** Carries the heartbeats of one machine's guard over all links, with the faults that the ring's datagrams meet there. */
final class HeartbeatNetwork {
    private static final int MILLION = 1_000_000;

    private final HaSimulation all;
    private final HaMachine from;
    private final RandomSource random;

    HeartbeatNetwork(HaSimulation all, HaMachine from) {
        this.all = all;
        this.from = from;
        random = from.random();
    }

    void send(int nodeId, Heartbeat heartbeat) {
        HaMachine to = all.machine(nodeId);
        for (int link = 0; link < from.links() && from.node().isAddressed(); link++) {
            PathFaults path = all.cluster().path(from.nodeId(), nodeId, link);
            // A damaged heartbeat fails its authentication, and so is lost too.
            if (!path.cut() && !happens(path.loss() + path.bursts() * path.burstDatagrams() + path.corruption())) {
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
            SimulatedMultiplexer receiver = to.multiplexer();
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
