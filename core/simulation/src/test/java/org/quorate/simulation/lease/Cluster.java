package org.quorate.simulation.lease;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.lease.WatchdogTimeouts;

/** Three to five nodes with one service each. Node 1 is the victim, whose hardware errs in the direction that hurts most. */
final class Cluster {
    private static final long STALL_MILLIS = 12_000;

    final Timeline time;
    final Roster roster;
    final Network network;
    final Services services;
    final Master master;
    final Store store = new Store();
    final List<Node> nodes = new ArrayList<>();

    /** The steps of the argument that have failed. The run goes on, to show whether a service then runs twice. */
    final List<Violation> lateViolations = new ArrayList<>();

    private final Map<Integer, Lrm.Step> pausedLrms = new HashMap<>();
    private final OnIsolation onIsolation;
    private long processes;

    /**
     * Draws a cluster.
     *
     * @param isPlain whether it has no QDevice, services that are paused, and watchdogs that take any timeout
     */
    Cluster(Timeline time, boolean isPlain) {
        this.time = time;
        int size = time.oneOf(List.of(3, 3, 3, 4, 4, 5));
        long deviceVotes = isPlain || time.chance(0.75) ? 0 : size % 2 == 0 ? 1 : size - 1;
        roster = new Roster(
                IntStream.rangeClosed(1, size)
                        .mapToObj(id -> new Roster.Member(id, "node" + id, 1, List.of()))
                        .toList(),
                deviceVotes,
                STALL_MILLIS);
        time.note("the votes are " + roster.votes());
        onIsolation = isPlain
                ? OnIsolation.AUTO
                : time.oneOf(List.of(OnIsolation.AUTO, OnIsolation.FREEZE, OnIsolation.KILL));
        network = new Network(
                time, size, (to, heartbeat) -> nodes.get(to - 1).guard.receive(heartbeat));
        services = new Services(time);
        master = new Master(this);
        boolean isWorst = time.chance(0.7);
        for (int id = 1; id <= size; id++) {
            double clockRate = isWorst ? (id == 1 ? 0.99 : 1.01) : time.oneOf(List.of(0.99, 1.0, 1.01, 1.01));
            WatchdogTimeouts timeouts = new WatchdogTimeouts(isPlain || time.chance(0.9) ? 1 : 10, 10, 10);
            nodes.add(new Node(this, id, clockRate, timeouts, time.chance(0.85) ? 1.1 : 0.9));
            store.add(id);
        }
    }

    void start() {
        nodes.forEach(node -> {
            node.start();
            time.advance(time.between(0, 500));
        });
    }

    Node victim() {
        return nodes.getFirst();
    }

    List<Node> others() {
        return nodes.subList(1, nodes.size());
    }

    OnIsolation onIsolation() {
        return onIsolation;
    }

    long newProcessId() {
        return ++processes;
    }

    /** Pauses this and every later LRM of the node when it gets to the step. */
    void pauseLrm(Node node, Lrm.Step step) {
        pausedLrms.put(node.id, step);
    }

    boolean isLrmPaused(Node node, Lrm.Step step) {
        return pausedLrms.get(node.id) == step;
    }

    /** A grantor replaces its grant by the newest request, and must never forget a part of it on which the holder still relies. */
    void checkGrants() {
        List<Integer> covering = new ArrayList<>(List.of(victim().id));
        double reliedUntil = victim().guard.reliedUntil();
        for (Node other : others()) {
            if (other.guard.grantToVictim() >= reliedUntil) {
                covering.add(other.id);
            }
        }
        if (reliedUntil > time.now() && !roster.isBlocking(covering) && lateViolations.isEmpty()) {
            time.note("only the nodes " + covering + " remember the victim's whole lease");
            lateViolations.add(new Violation("CoveredLease", "node 1 relies on more than a blocking set remembers"));
        }
    }

    void heal() {
        time.note("all faults end");
        network.heal();
        pausedLrms.clear();
        nodes.forEach(node -> node.containment = Node.Containment.QUICK);
    }

    boolean runsAllServices() {
        return store.services.keySet().stream().allMatch(services::runs);
    }
}
