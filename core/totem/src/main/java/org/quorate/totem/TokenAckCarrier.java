package org.quorate.totem;

import org.jspecify.annotations.Nullable;
import org.quorate.totem.wire.AckBundle;
import org.quorate.totem.wire.OrfToken;

/**
 * Lets the acknowledgements of pmxcfs ride on the token, until one node multicasts all of them in a single message (spec 60 §4.10). If
 * each member multicast its own, the datagrams of a commit would grow with the square of the number of nodes.
 *
 * <p>An acknowledgement is never altered, and never overtakes a message that its node had queued. It is lost if the ring breaks, after
 * which pmxcfs repeats it.
 */
final class TokenAckCarrier {
    /** A node with more packets queued leaves the acknowledgements to others. The largest write takes three packets. */
    private static final int MOST_PACKETS_AHEAD = 4;

    private final RingState ring;
    private final PeerCapabilities peers;
    private final SendQueues queues;
    private final MessagePacker packer;
    private @Nullable AckCollector collector;

    /** Whether the last visit showed that all nodes carry acknowledgements, and that all members of the group read bundles. */
    private boolean isActive;

    // The local member's acknowledgement waits here for the token.
    private final byte[] own = new byte[AckBundle.ACK_BYTES];
    private int ownPid;
    private boolean hasOwn;

    private boolean isLastWriter;
    private boolean hasWrittenSinceVisit;

    TokenAckCarrier(RingState ring, PeerCapabilities peers, SendQueues queues, MessagePacker packer) {
        this.ring = ring;
        this.peers = peers;
        this.queues = queues;
        this.packer = packer;
    }

    void setCollector(AckCollector next) {
        collector = next;
    }

    boolean isActive() {
        return isActive;
    }

    /** Implements {@link OrderedSender#carryAck}. */
    boolean offer(int pid, byte[] ack, int offset) {
        if (!isActive || !isRingSettled() || isSending() || (hasOwn && pid != ownPid)) {
            return false;
        }
        // A member's later acknowledgement covers its earlier one.
        System.arraycopy(ack, offset, own, 0, own.length);
        ownPid = pid;
        hasOwn = true;
        return true;
    }

    void onStep(PmxcfsCommitStep step) {
        if (step == PmxcfsCommitStep.OWN_CHANGE_DELIVERED) {
            isLastWriter = true;
            hasWrittenSinceVisit = true;
        } else if (step == PmxcfsCommitStep.OTHER_CHANGE_DELIVERED) {
            isLastWriter = false;
        }
    }

    /** Removes a trailer that this node cannot handle, as other software would. */
    void onArrival(OrfToken token) {
        if (collector == null) {
            token.dropTrailer();
        }
    }

    /** Returns whether acknowledgements are under way, so that the token must not be held. */
    boolean isBusy(OrfToken token) {
        return hasOwn || !token.acks.isEmpty();
    }

    /** Returns whether the token's acknowledgements have gone round without being collected, or would do so forever. */
    boolean haveReturned(OrfToken token) {
        return !token.acks.isEmpty()
                && (token.acks.firstNodeId() == ring.self || !ring.members.contains(token.acks.firstNodeId()));
    }

    /**
     * Shows the local writer the acknowledgements of a token that waits for its next change. They come after all messages that were
     * ordered before them, as they would if their senders had multicast them.
     */
    void preview(OrfToken token) {
        if (collector != null && !token.acks.isEmpty() && ring.highDelivered == token.seq) {
            collector.preview(token.acks);
        }
    }

    /** Loads and unloads the token at the beginning of a visit, which may queue a message. */
    void onVisit(OrfToken token) {
        if (collector == null || ring.state != TotemState.OPERATIONAL) {
            token.dropTrailer();
            isActive = false;
            hasOwn = false;
            return;
        }
        // The token of a ring without pmxcfs gets no trailer.
        boolean carries =
                isRingSettled() && collector.acceptsBundles() && (token.carriers > 0 || collector.hasMember());
        token.carriers = carries ? Math.min(token.carriers + 1, ring.members.size()) : 0;
        isActive = token.carriers == ring.members.size();

        boolean haveReturned = haveReturned(token);
        boolean isFull = !load(token);
        if (haveReturned || isFull || (!token.acks.isEmpty() && wantsToCollect())) {
            // If the first sender has left the group, the exchange that follows makes all of them obsolete.
            if (collector.multicast(token.acks) || (haveReturned && !collector.hasMember())) {
                token.acks.clear();
                boolean _ = load(token);
            }
        }
        hasWrittenSinceVisit = false;
    }

    /** Moves the local acknowledgement onto the token. Returns false if it must wait for room. */
    private boolean load(OrfToken token) {
        hasOwn = hasOwn && !token.acks.add(ring.self, ownPid, own, 0);
        return !hasOwn;
    }

    /** A writer waits for the acknowledgements, and a node that sends a packet anyway needs no further datagram for them. */
    private boolean wantsToCollect() {
        return (isLastWriter || hasWrittenSinceVisit || isSending()) && queues.backlog() <= MOST_PACKETS_AHEAD;
    }

    private boolean isSending() {
        return queues.hasNext() || !packer.isEmpty();
    }

    private boolean isRingSettled() {
        return peers.isWholeRing() && !ring.waitingTransAck;
    }
}
