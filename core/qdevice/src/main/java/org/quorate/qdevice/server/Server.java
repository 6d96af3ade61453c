package org.quorate.qdevice.server;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.LineLog;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.TieBreaker;

/** What corosync-qnetd is, as a deterministic object of one thread. It keeps nothing of a cluster whose last client has gone. */
public final class Server {
    /** Of one cluster: as many as a ring can have. */
    static final int MAX_NODES = 384;

    /** Unless the operator gives another limit. The launcher's heap holds so many at their worst. */
    private static final int MAX_CLIENTS = 10_000;

    final ServerSettings settings;
    final Timers timers;
    final LineLog log;

    /** By name, the oldest first. */
    final Map<String, Arbiter> clusters = new LinkedHashMap<>();

    /** Connections that are of no cluster yet, the oldest first. */
    final SequencedSet<Conversation> strangers = new LinkedHashSet<>();

    int connections;

    public Server(ServerSettings settings, Timers timers, LineLog log) {
        this.settings = settings;
        this.timers = timers;
        this.log = log;
    }

    /** @param address of the other end, as the tools show it */
    public Connection.Receiver accept(Connection connection, String address) {
        connections++;
        strangers.add(new Conversation(this, connection, address));
        return strangers.getLast();
    }

    /** Whether one more connection may come. If need be the oldest of no cluster goes, so that idle ones cannot keep nodes out. */
    public boolean makeRoom() {
        int limit = settings.maxClients() == 0 ? MAX_CLIENTS : settings.maxClients();
        if (connections >= limit && !strangers.isEmpty()) {
            strangers
                    .getFirst()
                    .drop(Level.WARNING, "Maximum clients reached. Disconnecting one that has joined no cluster");
        }
        return connections < limit;
    }

    /** Spec 80 §3.3.1 steps 8 and 9. */
    Arbiter admit(String cluster, Client client, Algorithm algorithm, TieBreaker tieBreaker) throws Rejection {
        Arbiter arbiter = clusters.computeIfAbsent(cluster, _ -> switch (algorithm) {
            case TEST -> new Arbiter(algorithm, tieBreaker);
            case FFSPLIT -> new FiftyFiftySplit(tieBreaker);
            case TWO_NODE_LMS -> new TwoNodeLms(tieBreaker);
            case LMS -> new LastManStanding(tieBreaker, timers);
        });
        Rejection.unless(
                arbiter.tieBreaker.equals(tieBreaker),
                ReplyError.TIE_BREAKER_DIFFERS,
                "Received init message contains tie-breaker which differs from rest of cluster");
        Rejection.unless(
                arbiter.algorithm == algorithm,
                ReplyError.ALGORITHM_DIFFERS,
                "Received init message contains algorithm which differs from rest of cluster");
        Rejection.unless(
                !arbiter.clients.containsKey(client.nodeId),
                ReplyError.DUPLICATE_NODE_ID,
                "Received init message contains node id which is duplicate of other node in cluster");
        Rejection.unless(
                arbiter.clients.size() < MAX_NODES, ReplyError.INTERNAL, "A cluster can have " + MAX_NODES + " nodes");
        arbiter.clients.put(client.nodeId, client);
        if (algorithm == Algorithm.TEST) {
            log.log(
                    Level.WARNING,
                    "algo-test: Client " + client.address + " (cluster = '" + cluster + "', node_id = "
                            + Integer.toUnsignedString(client.nodeId)
                            + ") initiated test algorithm. It's not recommended to use test algorithm because it can create multiple quorate partitions!");
        }
        return arbiter;
    }

    void dismiss(String cluster, Client client) {
        Arbiter arbiter = Objects.requireNonNull(clusters.get(cluster));
        arbiter.clients.remove(client.nodeId);
        arbiter.onGone(client);
        if (arbiter.clients.isEmpty()) {
            clusters.remove(cluster);
        }
    }
}
