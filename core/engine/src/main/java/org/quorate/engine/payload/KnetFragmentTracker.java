package org.quorate.engine.payload;

import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.knet.packet.DataPacket;

/**
 * Reassembles the fragments into which knet splits long messages (spec 10 §6.2). Fragments of messages that are never
 * completed are zeroed.
 */
final class KnetFragmentTracker {
    private static final int SEQ_MASK = 0xFFFF;

    /**
     * An incomplete message is abandoned once a fragment of another message finds that the sender has advanced by more
     * than this many sequence numbers. That is never earlier than knet abandons it. Otherwise, a replay would complete
     * a message whose headers were zeroed.
     */
    private static final int MAX_SEQUENCE_LAG = 32;

    private final TotemPayloadScanner ring;
    private final Map<Integer, Sender> senders = new HashMap<>();

    KnetFragmentTracker(TotemPayloadScanner ring) {
        this.ring = ring;
    }

    /** Discards the state of a node that has restarted, because its sequence numbers start again. */
    void forget(int node) {
        Sender sender = senders.get(node);
        if (sender != null) {
            sender.messages.values().forEach(Message::giveUp);
            sender.messages.clear();
        }
    }

    void finish() {
        senders.keySet().forEach(this::forget);
    }

    void add(DataPacket data, byte[] packet, RedactedRanges redactedRanges) {
        Sender sender = senders.computeIfAbsent(data.node(), node -> new Sender());
        long foundByPrevious = sender.foundByLatest;
        sender.see(data.seq());
        Message message = sender.messages.get(data.seq());
        if (message == null || !message.takes(data, packet, foundByPrevious)) {
            if (message != null) {
                message.giveUp();
            }
            message = new Message(data.fragments());
            sender.messages.put(data.seq(), message);
        }
        message.add(data, packet, redactedRanges, sender.seen);
        byte[] whole = message.takeWhole();
        if (whole != null) {
            boolean _ = ring.message(
                    whole, 0, new MessageByteLocations.Part(message.messageByteLocations, 0, whole.length));
        }
    }

    private static final class Sender {
        final Map<Integer, Message> messages = new HashMap<>();
        private int newest;
        /** The total advance of the sequence numbers, including wraparounds. */
        long seen;
        /** The value of {@link #seen} before the latest fragment. */
        long foundByLatest;

        void see(int seq) {
            foundByLatest = seen;
            int ahead = (seq - newest) & SEQ_MASK;
            if (ahead <= SEQ_MASK / 2) {
                newest = seq;
                seen += ahead;
            }
        }
    }

    private static final class Message {
        final MessageByteLocations messageByteLocations = new MessageByteLocations();
        private final @Nullable Fragment[] fragments;
        private int missing;
        private long lastSeen;
        private boolean complete;

        Message(int count) {
            fragments = new @Nullable Fragment[count];
            missing = count;
        }

        boolean takes(DataPacket data, byte[] packet, long seen) {
            if (data.fragments() != fragments.length || (missing > 0 && seen - lastSeen > MAX_SEQUENCE_LAG)) {
                return false;
            }
            Fragment known = fragments[data.fragment() - 1];
            return known == null || known.isLike(data, packet);
        }

        void add(DataPacket data, byte[] packet, RedactedRanges redactedRanges, long seen) {
            lastSeen = seen;
            Fragment known = fragments[data.fragment() - 1];
            if (known == null) {
                fragments[data.fragment() - 1] = new Fragment(data, packet, redactedRanges);
                missing--;
            } else if (complete) {
                messageByteLocations.add(known.at, known.length, redactedRanges, data.payloadOffset());
            } else {
                known.copies.add(0, known.length, redactedRanges, data.payloadOffset());
            }
        }

        /** Returns the reassembled message the first time that it is complete, otherwise {@code null}. */
        byte @Nullable [] takeWhole() {
            if (missing > 0 || complete) {
                return null;
            }
            complete = true;
            int length = 0;
            for (Fragment fragment : fragments) {
                length += fragment == null ? 0 : fragment.length;
            }
            byte[] whole = new byte[length];
            int at = 0;
            for (Fragment fragment : fragments) {
                if (fragment != null) {
                    fragment.moveTo(whole, at, messageByteLocations);
                    at += fragment.length;
                }
            }
            return whole;
        }

        void giveUp() {
            if (!complete) {
                for (Fragment fragment : fragments) {
                    if (fragment != null) {
                        new MessageByteLocations.Part(fragment.copies, 0, fragment.length).blankFrom(0);
                    }
                }
            }
        }
    }

    private static final class Fragment {
        final int length;
        private final long sum;
        private byte[] bytes;
        /** The locations of this fragment's copies, until the message is complete. */
        MessageByteLocations copies = new MessageByteLocations();

        int at;

        Fragment(DataPacket data, byte[] packet, RedactedRanges redactedRanges) {
            length = data.payloadLength();
            sum = sum(data, packet);
            bytes = new byte[length];
            System.arraycopy(packet, data.payloadOffset(), bytes, 0, length);
            copies.add(0, length, redactedRanges, data.payloadOffset());
        }

        private static long sum(DataPacket data, byte[] packet) {
            CRC32C sum = new CRC32C();
            sum.update(packet, data.payloadOffset(), data.payloadLength());
            return sum.getValue();
        }

        boolean isLike(DataPacket data, byte[] packet) {
            return data.payloadLength() == length && sum(data, packet) == sum;
        }

        void moveTo(byte[] whole, int position, MessageByteLocations locations) {
            at = position;
            System.arraycopy(bytes, 0, whole, position, length);
            bytes = new byte[0];
            locations.addAll(position, copies);
        }
    }
}
