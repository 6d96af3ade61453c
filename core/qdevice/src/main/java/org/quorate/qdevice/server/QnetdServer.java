package org.quorate.qdevice.server;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.QdeviceLog;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.TlsMode;

/**
 * Implements corosync-qnetd as a deterministic, single-threaded object. It keeps no votes for a cluster whose last
 * client has disconnected.
 *
 * <p>Nor does it store any. After a restart it may give the vote to B while A, which has not noticed the restart, still
 * casts it. The handover of B's QDevice covers that.
 */
public final class QnetdServer {
    /** The maximum number of nodes in one cluster, which is the most that a ring can have. */
    static final int MAX_NODES = 384;

    /** The default limit on clients. The heap that the launcher configures holds that many in the worst case. */
    private static final int MAX_CLIENTS = 10_000;

    final QnetdSettings settings;
    final Timers timers;
    final QdeviceLog log;

    /** The clusters by name, oldest first. */
    final Map<String, QnetdVoteAlgorithm> clusters = new LinkedHashMap<>();

    /** The connections that do not belong to a cluster yet, oldest first. */
    final SequencedSet<QnetdHandshake> strangers = new LinkedHashSet<>();

    int connections;

    @Nullable
    QnetdWitness witness;

    private final Predicate<String> hasCertificate;

    /** Creates a server that has signed no certificates. */
    public QnetdServer(QnetdSettings settings, Timers timers, QdeviceLog log) {
        this(settings, _ -> false, timers, log);
    }

    /**
     * Creates a server.
     *
     * @param hasCertificate tells by its name whether a certificate was signed for a cluster
     */
    public QnetdServer(QnetdSettings settings, Predicate<String> hasCertificate, Timers timers, QdeviceLog log) {
        this.hasCertificate = hasCertificate;
        this.settings = settings;
        this.timers = timers;
        this.log = log;
    }

    /** Makes the server a witness. Without that it only votes, as corosync-qnetd does. */
    public void keepRecordsIn(QnetdWitness records) {
        witness = records;
    }

    /**
     * Accepts a connection.
     *
     * @param address the peer's address, as the tools display it
     */
    public QnetConnection.Receiver accept(QnetConnection connection, String address) {
        connections++;
        strangers.add(new QnetdHandshake(this, connection, address));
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

    /** Returns whether a cluster's nodes can prove who they are, so that a client without TLS must be an impostor. */
    boolean isCertified(String cluster) {
        QnetdVoteAlgorithm connected = clusters.get(cluster);
        return settings.tls() != TlsMode.UNSUPPORTED
                && settings.requiresCertificate()
                && (hasCertificate.test(cluster)
                        || (connected != null
                                && connected.clients.values().stream().anyMatch(client -> client.isVerified)));
    }

    /**
     * Adds a client to its cluster (spec 80 §3.3.1, steps 8 and 9). A node that was restarted with another algorithm
     * would apply other rules to the answers: with ffsplit it casts the vote in a majority without asking, while lms
     * may have given it to a single node. A second client with the ID of a connected one would replace it, and qnetd
     * would forget a vote that may still be cast.
     */
    QnetdVoteAlgorithm admit(
            String cluster, QnetdClientState client, QnetAlgorithmType algorithm, TieBreaker tieBreaker)
            throws QnetdRequestException {
        QnetdVoteAlgorithm qnetdVoteAlgorithm = clusters.computeIfAbsent(cluster, _ -> switch (algorithm) {
            case TEST -> new QnetdVoteAlgorithm(algorithm, tieBreaker);
            case FFSPLIT -> new FfsplitAlgorithm(tieBreaker);
            case TWO_NODE_LMS -> new TwoNodeLmsAlgorithm(tieBreaker);
            case LMS -> new LmsAlgorithm(tieBreaker, timers);
        });
        QnetdRequestException.unless(
                qnetdVoteAlgorithm.tieBreaker.equals(tieBreaker),
                QnetdErrorCode.TIE_BREAKER_DIFFERS,
                "Received init message contains tie-breaker which differs from rest of cluster");
        QnetdRequestException.unless(
                qnetdVoteAlgorithm.algorithm == algorithm,
                QnetdErrorCode.ALGORITHM_DIFFERS,
                "Received init message contains algorithm which differs from rest of cluster");
        QnetdRequestException.unless(
                !qnetdVoteAlgorithm.clients.containsKey(client.nodeId),
                QnetdErrorCode.DUPLICATE_NODE_ID,
                "Received init message contains node id which is duplicate of other node in cluster");
        QnetdRequestException.unless(
                qnetdVoteAlgorithm.clients.size() < MAX_NODES,
                QnetdErrorCode.INTERNAL,
                "A cluster can have at most " + MAX_NODES + " nodes");
        qnetdVoteAlgorithm.clients.put(client.nodeId, client);
        if (algorithm == QnetAlgorithmType.TEST) {
            log.log(
                    Level.WARNING,
                    "algo-test: Client " + client.address + " (cluster = '" + cluster + "', node_id = "
                            + Integer.toUnsignedString(client.nodeId)
                            + ") initiated test algorithm. It's not recommended to use test algorithm because it can create multiple quorate partitions!");
        }
        return qnetdVoteAlgorithm;
    }

    void dismiss(String cluster, QnetdClientState client) {
        QnetdVoteAlgorithm qnetdVoteAlgorithm = Objects.requireNonNull(clusters.get(cluster));
        qnetdVoteAlgorithm.clients.remove(client.nodeId);
        qnetdVoteAlgorithm.onGone(client);
        if (qnetdVoteAlgorithm.clients.isEmpty()) {
            clusters.remove(cluster);
        }
    }
}
