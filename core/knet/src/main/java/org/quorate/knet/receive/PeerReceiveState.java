package org.quorate.knet.receive;

import org.quorate.knet.packet.DataPacket;

/** Holds the receive state for one sending host: delivered messages, fragments, and signs of a restart (spec 10 §6). */
public final class PeerReceiveState {
    /** The result of {@link #reassemble} if fragments are still missing. */
    public static final int INCOMPLETE = KnetFragmentReassembler.INCOMPLETE;

    private final DuplicateWindow window = new DuplicateWindow();
    private final KnetFragmentReassembler reassembler = new KnetFragmentReassembler();
    private int lastTimedSeq;
    private int lastUntimedSeq;
    private boolean gotData;

    /** Returns whether the message has already been delivered. If not, its number is recorded as seen. */
    public boolean isDuplicate(int seq) {
        gotData = true;
        // A sender whose restart went unnoticed is up to a whole window behind. If each fragment discarded the one
        // before it, none of its large messages would arrive, and the ring would stall for minutes.
        reassembler.expire(window.newest(), seq);
        return window.isDuplicate(seq);
    }

    /** Records that the complete message is being delivered to the layer above. */
    public void markDelivered(int seq) {
        window.markDelivered(seq);
    }

    /**
     * Adds one fragment of a fragmented message.
     *
     * @return the length of the completed message in {@link #message()}, or {@link #INCOMPLETE}
     */
    public int reassemble(DataPacket data, byte[] packet) {
        return reassembler.add(data, packet, window);
    }

    /** Returns the most recently completed message, which is valid until the next packet from this sender. */
    public byte[] message() {
        return reassembler.message();
    }

    /** Handles a periodic ping. A change to sequence number 0 means that the sender has restarted (spec 10 §6.4). */
    public void onTimedPing(int seq) {
        if (seq == lastTimedSeq) {
            return;
        }
        lastTimedSeq = seq;
        if (seq == 0) {
            clear();
        }
    }

    /**
     * Handles a ping that the sender's sequence counter triggered. If no data has arrived since the previous one, the
     * window may be a whole wraparound behind.
     */
    public void onUntimedPing(int seq) {
        if (seq == lastUntimedSeq || seq == 0) {
            return;
        }
        lastUntimedSeq = seq;
        if (gotData) {
            gotData = false;
        } else {
            reassembler.clear();
            window.restart(seq);
        }
        reassembler.expire(window.newest(), 0);
        // The lookup moves the window.
        window.isDuplicate(seq);
    }

    /** Forgets the messages with later numbers than this one, because the host has not sent them. */
    public void rewind(int seq) {
        window.rewind(seq);
    }

    /** Forgets all messages, because the host is unreachable or has restarted. */
    public void clear() {
        window.restart(0);
        reassembler.clear();
    }

    /** Returns the newest sequence number seen, or 0 if there is none. */
    public int newest() {
        return window.newest();
    }
}
