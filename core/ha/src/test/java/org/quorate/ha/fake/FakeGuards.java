package org.quorate.ha.fake;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.lease.WatchdogTimeouts;

/** Gives each node of a new {@link FakeCluster} a real guard, on a network without delay. No guard may lose its lease. */
public final class FakeGuards implements Guard.Host {
    public int heartbeats;
    public boolean isPortClosed;

    /** The id of a node whose guard neither sends nor receives, or 0. */
    public int silentNode;

    private final FakeCluster cluster;
    private final List<Guard> guards = new ArrayList<>();
    private final Queue<Runnable> inFlight = new ArrayDeque<>();

    public FakeGuards(FakeCluster cluster) {
        this.cluster = cluster;
        List<Roster.Member> members = IntStream.rangeClosed(1, cluster.nodes.size())
                .mapToObj(id -> new Roster.Member(id, "n" + id, 1, List.of()))
                .toList();
        cluster.roster = new Roster(members, 0, 0);
        cluster.tickMillis = (int) LeaseTimes.HEARTBEAT;
        cluster.beforeTick = () -> guards.forEach(this::tick);
        for (Roster.Member member : members) {
            Guard guard = new Guard(this, new WatchdogTimeouts(10, 10, 10), member.id(), cluster.nowMillis);
            guards.add(guard);
            FakeNode node = cluster.node(member.name());
            node.guardLink = request -> {
                GuardStatus status = guard.handle(request, cluster.nowMillis);
                tick(guard);
                return Optional.of(status);
            };
            node.startDaemons();
        }
    }

    private void tick(Guard guard) {
        if (silentNode > 0 && guard.equals(guards.get(silentNode - 1))) {
            return;
        }
        long _ = guard.tick(cluster.nowMillis);
        while (!inFlight.isEmpty()) {
            inFlight.remove().run();
        }
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        heartbeats++;
        if (!isPortClosed && node != silentNode) {
            inFlight.add(() -> guards.get(node - 1).receive(heartbeat, cluster.nowMillis));
        }
    }

    @Override
    public void contain(List<GuardedService> services) {
        throw new AssertionError("a guard contains " + services);
    }

    @Override
    public void kill(List<GuardedService> services) {
        throw new AssertionError("a guard kills " + services);
    }

    @Override
    public void resume(List<GuardedService> services) {
        throw new AssertionError("a guard resumes " + services);
    }

    @Override
    public void report(Guard.Event event, String text) {
        cluster.log.add(text);
    }
}
