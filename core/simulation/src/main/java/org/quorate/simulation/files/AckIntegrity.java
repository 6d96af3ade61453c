package org.quorate.simulation.files;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that each acknowledgement which a daemon delivers, plain, in a bundle or in a preview, was sent with exactly those bytes by the
 * process that it names. It reads the messages by spec 60 §4.9 and §4.10, and not with the code that it checks.
 */
final class AckIntegrity {
    /**
     * This many different acknowledgements of each node are kept, and the delivery of an older one counts as a violation. A member sends
     * about one for each token rotation, and by default a node that receives nothing leaves the ring after 2,500 rotations.
     */
    private static final int KEPT_ACKS = 4096;

    private static final int EPOCH_BYTES = 16;
    private static final int ACK_BYTES = 40;
    private static final int SENDER_BYTES = 8;

    private record Ack(long epochStart, long epochEnd, long position, long hash, long confirmed) {
        static Ack read(ByteBuffer in) {
            return new Ack(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        }
    }

    private record SentAck(int pid, Ack ack) {}

    private final Map<Integer, SequencedSet<SentAck>> sentByNode = new HashMap<>();

    /** Notes any message that a process sends to the tree's group. */
    void sent(CpgProcessId sender, byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        if (in.getShort() == DcdbExtensionMessage.ACK) {
            SequencedSet<SentAck> sent = sentOn(sender.nodeId());
            sent.addLast(new SentAck(sender.pid(), Ack.read(in.position(PmxcfsMessage.STATE_HEADER))));
            if (sent.size() > KEPT_ACKS) {
                sent.removeFirst();
            }
        }
    }

    /** Checks any message that a node's daemon delivers in the tree's group. Returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation delivered(int receiver, CpgProcessId sender, byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        return switch (in.getShort()) {
            case DcdbExtensionMessage.ACK ->
                message.length == PmxcfsMessage.STATE_HEADER + ACK_BYTES
                        ? check(receiver, sender, Ack.read(in.position(PmxcfsMessage.STATE_HEADER)))
                        : violation(receiver, "an acknowledgement of " + message.length + " bytes");
            case DcdbExtensionMessage.ACK_BUNDLE, DcdbExtensionMessage.ACK_PREVIEW ->
                checkBundle(receiver, in.position(PmxcfsMessage.STATE_HEADER + EPOCH_BYTES));
            default -> null;
        };
    }

    private @Nullable InvariantViolation checkBundle(int receiver, ByteBuffer in) {
        while (in.remaining() > ACK_BYTES) {
            Ack ack = Ack.read(in);
            int senders = Byte.toUnsignedInt(in.get());
            if (in.remaining() < senders * SENDER_BYTES) {
                return violation(receiver, "a bundle that ends within its senders");
            }
            for (int i = 0; i < senders; i++) {
                InvariantViolation found = check(receiver, new CpgProcessId(in.getInt(), in.getInt()), ack);
                if (found != null) {
                    return found;
                }
            }
        }
        return in.hasRemaining() ? violation(receiver, "a bundle that ends within an acknowledgement") : null;
    }

    private @Nullable InvariantViolation check(int receiver, CpgProcessId sender, Ack ack) {
        return sentOn(sender.nodeId()).contains(new SentAck(sender.pid(), ack))
                ? null
                : violation(receiver, "an acknowledgement that " + sender + " has not sent: " + ack);
    }

    private SequencedSet<SentAck> sentOn(int nodeId) {
        return sentByNode.computeIfAbsent(nodeId, _ -> new LinkedHashSet<>());
    }

    private static InvariantViolation violation(int receiver, String what) {
        return new InvariantViolation("AckIntegrity", "the file system of node " + receiver + " received " + what);
    }
}
