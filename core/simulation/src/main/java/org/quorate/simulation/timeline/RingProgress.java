package org.quorate.simulation.timeline;

import static org.quorate.config.key.TotemKeys.HOLD_MS;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;
import org.quorate.config.LinkParameters;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TotemHeader;

/**
 * Tells whether some quorate ring can order messages. Quorum alone does not show that, because the members of a broken ring report it
 * until the next ring has formed. Nor does the token alone, because an idle ring holds it for seconds.
 */
final class RingProgress {
    private static final long MILLI = 1_000_000;

    /** A token that is this much later than the network's latency and the hold time explain has been lost. */
    private static final long LATE_NANOS = 100 * MILLI;

    private final OrfToken token = new OrfToken();
    private final Map<Integer, Ring> ringOfNode = new HashMap<>();

    void onInstalled(SimulatedNode node, ConfigurationChange change) {
        Ring ring = ringOfNode.values().stream()
                .filter(known -> known.id.equals(change.ringId()) && known.members.contains(node))
                .findAny()
                .orElseGet(() -> new Ring(node, change));
        ringOfNode.put(node.nodeId(), ring);
    }

    void onGone(SimulatedNode node) {
        ringOfNode.remove(node.nodeId());
    }

    void onPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
        Ring ring = ringOfNode.get(node.nodeId());
        if (ring != null
                && TotemHeader.type(packet, offset) == MessageType.ORF_TOKEN.number()
                && token.decode(packet, offset, length, Endian.LITTLE) == DecodeResult.VALID
                && token.isOf(ring.id)) {
            ring.onToken(node, token.tokenSeq);
        }
    }

    /** Returns the quorate members of the rings that can order messages. */
    Stream<SimulatedNode> writers() {
        return ringOfNode.values().stream()
                .distinct()
                .filter(Ring::ordersMessages)
                .flatMap(ring -> ring.members.stream())
                .filter(SimulatedNode::isQuorate);
    }

    private final class Ring {
        private final SimulatedCluster cluster;
        private final RingId id;

        /** The members in the order of the token. */
        private final List<SimulatedNode> members;

        private int tokenSeq;
        private SimulatedNode tokenSender;
        private long tokenSentNanos;

        Ring(SimulatedNode first, ConfigurationChange change) {
            cluster = first.cluster();
            id = change.ringId();
            members = Arrays.stream(change.members()).mapToObj(cluster::node).toList();
            tokenSender = first;
            tokenSentNanos = cluster.nowNanos();
        }

        void onToken(SimulatedNode sender, int seq) {
            // A retransmission is no progress.
            if (seq - tokenSeq > 0) {
                tokenSeq = seq;
                tokenSender = sender;
                tokenSentNanos = cluster.nowNanos();
            }
        }

        boolean ordersMessages() {
            for (int i = 0; i < members.size(); i++) {
                SimulatedNode member = members.get(i);
                SimulatedNode next = members.get((i + 1) % members.size());
                if (!takesPart(member) || (next != member && !passesToken(member, next))) {
                    return false;
                }
            }
            return true;
        }

        private boolean takesPart(SimulatedNode member) {
            return member.isRunning()
                    && !member.isPaused()
                    && ringOfNode.get(member.nodeId()) == this
                    && !member.node().isFormingRing()
                    && !member.node().services().gate().isInSync();
        }

        private boolean passesToken(SimulatedNode from, SimulatedNode to) {
            if (!to.isAddressed() || to.isRejecting()) {
                return false;
            }
            for (LinkParameters link : from.configuration().knet().links()) {
                PathFaults path = cluster.path(from.nodeId(), to.nodeId(), link.link());
                if (!path.cut() && (from != tokenSender || !isLate(path, to))) {
                    return true;
                }
            }
            return false;
        }

        private boolean isLate(PathFaults path, SimulatedNode receiver) {
            long holdMillis = receiver.nodeId() == id.rep()
                    ? receiver.node().configuration().totem().get(HOLD_MS)
                    : 0;
            double holdNanos = holdMillis * MILLI / (1 + receiver.driftPpm() / 1e6);
            return cluster.nowNanos() - tokenSentNanos
                    > path.delayNanos() + path.jitterNanos() + holdNanos + LATE_NANOS;
        }
    }
}
