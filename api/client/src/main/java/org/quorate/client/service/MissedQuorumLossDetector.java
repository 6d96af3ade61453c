package org.quorate.client.service;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.JoinCounts;
import org.quorate.base.RingId;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Quorum;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.JoinCountReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether other nodes can have had quorum without this node between two of its quorate rings. A node that was
 * paused and evicted can merge straight back, and then never reports a loss of quorum.
 *
 * <p>A node has <em>stayed</em> if it was in every ring of this node in between. A ring without this node contains no
 * node that stayed. So if the nodes that stayed have a majority of the votes, no such ring was quorate. If all nodes of
 * the new ring have stayed, no such ring shares a node with it, whereas two majorities always do.
 *
 * <p>Only one thread at a time may use this class, except that any thread may call {@link #disconnect}.
 */
final class MissedQuorumLossDetector {
    private static final Logger LOG = LoggerFactory.getLogger(MissedQuorumLossDetector.class);

    /** The call timeout, which is short because the next quorum event is not read during a call. */
    private static final Duration CALL_TIMEOUT = Duration.ofMillis(100);

    private final NodeEndpoint endpoint;
    private final ConnectOptions options;
    private volatile @Nullable CmapSession map;
    private volatile @Nullable VotequorumSession votes;

    /** The last quorate ring, or {@code null} after a loss of quorum. */
    private @Nullable RingId ring;

    private JoinCounts joinCounts = JoinCounts.NONE;

    MissedQuorumLossDetector(NodeEndpoint endpoint, ConnectOptions options) {
        this.endpoint = endpoint;
        // A restarted daemon counts from 1 again, so a lost connection must stay lost.
        this.options = options.withCallTimeout(CALL_TIMEOUT).withReconnect(ReconnectPolicy.NEVER);
    }

    /** Starts from this quorate ring. Connecting can take seconds, so nothing may rely on quorum during this call. */
    void restartAt(Quorum now) {
        disconnect();
        ring = now.ring();
        joinCounts = JoinCounts.NONE;
        try {
            map = new CmapSession(endpoint, options, CmapRequests.MapKind.CONFIGURATION).open();
            votes = new VotequorumSession(endpoint, options).open();
            joinCounts = readJoinCounts(now.nodes());
        } catch (ClusterException e) {
            LOG.warn("The members of ring {} cannot be read; locks and leaderships will end with that ring", ring, e);
        }
    }

    /** Records that quorum is lost or unknown. */
    void interrupt() {
        ring = null;
    }

    /**
     * Returns whether this node has certainly kept quorum up to this quorate ring. If not, the caller must call
     * {@link #restartAt} with it.
     */
    boolean extendsTo(Quorum now) {
        if (ring == null) {
            return false;
        }
        if (now.ring().equals(ring)) {
            return true;
        }
        try {
            JoinCounts before = joinCounts;
            joinCounts = readJoinCounts(now.nodes());
            ring = now.ring();
            List<Integer> stayed =
                    joinCounts.stayedSince(before).stream().sorted().toList();
            return stayed.size() == now.nodes().size() || hasMajority(stayed);
        } catch (ClusterException e) {
            LOG.warn("The members of ring {} cannot be read, which counts as a loss of quorum", now.ring(), e);
            return false;
        }
    }

    private JoinCounts readJoinCounts(List<Integer> nodes) {
        return JoinCountReader.read(connected(map)::get, nodes);
    }

    /**
     * Returns whether the nodes have a majority of the expected votes. A QDevice's votes are among the expected ones
     * but never count as having stayed, because it may have voted for the other partition.
     */
    private boolean hasMajority(List<Integer> nodes) {
        VotequorumSession session = connected(votes);
        long sum = 0;
        for (int node : nodes) {
            sum += Integer.toUnsignedLong(session.of(node).votes());
        }
        return 2 * sum > Integer.toUnsignedLong(session.local().highestExpected());
    }

    private static <T> T connected(@Nullable T session) {
        if (session == null) {
            throw new ClusterException("there is no connection to the node");
        }
        return session;
    }

    /** Closes the connections, which ends a call that waits for the node. */
    void disconnect() {
        CmapSession openMap = map;
        if (openMap != null) {
            openMap.close();
        }
        VotequorumSession openVotes = votes;
        if (openVotes != null) {
            openVotes.close();
        }
    }
}
