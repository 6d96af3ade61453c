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

/**
 * Implements corosync-qnetd as a deterministic, single-threaded object. It keeps no state for a cluster whose last
 * client has disconnected.
 */
public final class Server {
    /** The maximum number of nodes in one cluster, which is the most that a ring can have. */
    static final int MAX_NODES = 384;

    /** The default limit on clients. The heap that the launcher configures holds that many in the worst case. */
    private static final int MAX_CLIENTS = 10_000;

    final ServerSettings settings;
    final Timers timers;
    final LineLog log;

    /** The clusters by name, oldest first. */
    final Map<String, Arbiter> clusters = new LinkedHashMap<>();

    /** The connections that do not belong to a cluster yet, oldest first. */
    final SequencedSet<Conversation> strangers = new LinkedHashSet<>();

    int connections;

    public Server(ServerSettings settings, Timers timers, LineLog log) {
        this.settings = settings;
        this.timers = timers;
        this.log = log;
    }

    /**
     * Accepts a connection.
     *
     * @param address the peer's address, as the tools display it
     */
    public Connection.Receiver accept(Connection connection, String address) {
        connections++;
        strangers.add(new Conversation(this, connection, address));
        return strangers.getLast();
    }

    /**
     * Returns whether another connection may be accepted. If necessary, it closes the oldest connection that belongs to
     * no cluster, so that idle connections cannot lock nodes out.
     */
    public boolean makeRoom() {
        int limit = settings.maxClients() == 0 ? MAX_CLIENTS : settings.maxClients();
        if (connections >= limit && !strangers.isEmpty()) {
            strangers
                    .getFirst()
                    .drop(
                            Level.WARNING,
                            "Maximum clients reached. Disconnecting the oldest client that has not joined a cluster");
        }
        return connections < limit;
    }

    /** Adds a client to its cluster (spec 80 §3.3.1, steps 8 and 9). */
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
                arbiter.clients.size() < MAX_NODES,
                ReplyError.INTERNAL,
                "A cluster can have at most " + MAX_NODES + " nodes");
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
