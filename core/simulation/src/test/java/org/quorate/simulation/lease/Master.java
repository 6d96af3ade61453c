package org.quorate.simulation.lease;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseTimes;

/** A master that does what point 4 of the argument demands, as early as it may. A former master changes nothing, as point 6 says. */
final class Master {
    /** The last extension that was seen, and its end on the clock of the master's node. */
    private record Seen(long extendedAt, long end) {}

    private final Cluster cluster;
    private final Timeline time;
    private final Map<Integer, Long> requestedAt = new HashMap<>();
    private final Map<Integer, Seen> extensions = new HashMap<>();
    private @Nullable Node seat;
    private int term;
    private double pausedUntil;
    private int takeovers;

    Master(Cluster cluster) {
        this.cluster = cluster;
        time = cluster.time;
    }

    void elect(Node node) {
        resign();
        if (node.isUp()) {
            time.note("node " + node.id + " is the master");
            seat = node;
            poll(node, term);
        } else {
            electLater();
        }
    }

    private void resign() {
        term++;
        seat = null;
        requestedAt.clear();
        extensions.clear();
    }

    private void electLater() {
        int vacancy = term;
        time.after(time.between(1_000, 10_000), () -> {
            if (term == vacancy) {
                List<Node> up = cluster.nodes.stream().filter(Node::isUp).toList();
                elect(time.oneOf(up.isEmpty() ? cluster.nodes : up));
            }
        });
    }

    void nodeLost(Node node) {
        if (node.equals(seat)) {
            resign();
            electLater();
        }
    }

    void pause(double millis) {
        pausedUntil = time.now() + millis;
    }

    void requestFencing(Node node) {
        time.note("the master asks to fence node " + node.id);
        cluster.store.fenceRequests.add(node.id);
    }

    /** This takes a new term, which voids the decisions that are under way. */
    void withdrawRequests() {
        cluster.store.fenceRequests.clear();
        if (seat != null) {
            elect(seat);
        }
    }

    int takeovers() {
        return takeovers;
    }

    private void later(int ofTerm, double millis, Runnable action) {
        time.after(millis, () -> {
            if (term == ofTerm && time.now() < pausedUntil) {
                later(ofTerm, pausedUntil - time.now() + 1, action);
            } else if (term == ofTerm) {
                action.run();
            }
        });
    }

    private void poll(Node own, int ofTerm) {
        Runnable again = () -> later(ofTerm, 200, () -> poll(own, ofTerm));
        List<Integer> requests = List.copyOf(cluster.store.fenceRequests);
        if (requests.isEmpty()) {
            again.run();
            return;
        }
        Map<Integer, Store.Extension> read = Map.copyOf(cluster.store.extensions);
        own.guard.askOrElse(
                new GuardRequest.Query(),
                status -> later(ofTerm, 0.1, () -> {
                    requests.forEach(node -> judge(own, node, read.getOrDefault(node, Store.Extension.NONE), status));
                    again.run();
                }),
                again);
    }

    private void judge(Node own, int node, Store.Extension extension, GuardStatus status) {
        long since = requestedAt.computeIfAbsent(node, _ -> status.now());
        Seen seen = extensions.get(node);
        if (seen == null || seen.extendedAt() != extension.extendedAt()) {
            seen = new Seen(extension.extendedAt(), status.now() + LeaseTimes.withDrift(extension.millis()));
            extensions.put(node, seen);
        }
        long moment = status.expiredAt().getOrDefault(node, 0L);
        if (moment <= Math.max(since, seen.end())) {
            return;
        }
        time.note("the master recovers the services of node " + node);
        if (cluster.services.hasRunSince(node, own.trueTime(moment))) {
            cluster.lateViolations.add(
                    new Violation("ProvenExpiry", "node " + node + " ran a service after the proven expiry"));
        }
        takeovers++;
        requestedAt.remove(node);
        cluster.store.recover(node, own.id);
        cluster.store.add(node);
    }
}
