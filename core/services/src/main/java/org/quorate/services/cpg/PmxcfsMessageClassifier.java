package org.quorate.services.cpg;

import java.util.Arrays;
import java.util.Optional;
import org.quorate.base.wire.Endian;
import org.quorate.totem.PmxcfsCommitStep;
import org.quorate.totem.wire.AckBundle;

/**
 * Classifies the messages of pmxcfs's database group by their type (spec 60 §4.1, §4.9). The commit steps only time
 * the token, so a wrong guess costs time and nothing else. Probes and their answers decide about an eviction, and
 * acknowledgements leave the ordinary path, so those are validated completely.
 */
final class PmxcfsMessageClassifier {
    private static final int CHANGE = 0;
    private static final int LAST_EXCHANGE_TYPE = 6;
    private static final int ACK = 0x5102;
    private static final int PROBE = 0x5103;
    private static final int ALIVE = 0x5104;

    /** The flag in the body of ALIVE with which a member says that it reads bundles of acknowledgements. */
    private static final int READS_BUNDLES = 1;

    /** The subtype 0 and the protocol version 1, which follow the type in every state message. */
    private static final byte[] STATE_MESSAGE = {0, 0, 1, 0, 0, 0};

    /** The epoch that marks a state message as an extension. */
    private static final byte[] MARKER = {'R', 'O', 'U', 'Q', 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    private static final int RESERVED_AT = 12;
    private static final int EPOCH_AT = 16;
    static final int STATE_HEADER_BYTES = 32;
    private static final int EXTENSION_HEADER_BYTES = 48;
    private static final int PROBED_PROCESSES_AT = EXTENSION_HEADER_BYTES + Integer.BYTES;
    private static final int PROCESS_BYTES = 2 * Integer.BYTES;

    private PmxcfsMessageClassifier() {}

    /** Returns the commit step, if any, that corresponds to the local file system sending this message. */
    static Optional<PmxcfsCommitStep> queued(byte[] payload, int offset, int length) {
        return switch (type(payload, offset, length)) {
            case CHANGE -> Optional.of(PmxcfsCommitStep.CHANGE_QUEUED);
            case ACK -> Optional.of(PmxcfsCommitStep.ACK_QUEUED);
            default -> Optional.empty();
        };
    }

    /** Returns the commit step, if any, that corresponds to the local file system receiving this message. */
    static Optional<PmxcfsCommitStep> delivered(byte[] payload, int offset, int length, boolean isOwn) {
        return type(payload, offset, length) == CHANGE
                ? Optional.of(isOwn ? PmxcfsCommitStep.OWN_CHANGE_DELIVERED : PmxcfsCommitStep.OTHER_CHANGE_DELIVERED)
                : Optional.empty();
    }

    static boolean isAlive(byte[] payload, int offset, int length) {
        return type(payload, offset, length) == ALIVE && isExtension(payload, offset, length);
    }

    /** Returns whether the sender of a message for which {@link #isAlive} is true reads bundles. */
    static boolean readsBundles(byte[] payload, int offset, int length) {
        return length > EXTENSION_HEADER_BYTES && (payload[offset + EXTENSION_HEADER_BYTES] & READS_BUNDLES) != 0;
    }

    /** Returns whether the message is an acknowledgement that a bundle can hold without loss. */
    static boolean isPlainAck(byte[] payload, int offset, int length) {
        return length == STATE_HEADER_BYTES + AckBundle.ACK_BYTES
                && type(payload, offset, length) == ACK
                && isExtension(payload, offset, length);
    }

    /** Returns an extension of this type, whose body is the bundle. */
    static byte[] extension(int type, AckBundle acks) {
        byte[] message = new byte[EXTENSION_HEADER_BYTES + acks.length()];
        Endian.LITTLE.putShort(message, 0, type);
        System.arraycopy(STATE_MESSAGE, 0, message, Short.BYTES, STATE_MESSAGE.length);
        System.arraycopy(MARKER, 0, message, EPOCH_AT, MARKER.length);
        acks.encode(message, EXTENSION_HEADER_BYTES);
        return message;
    }

    /** Implements {@link CpgPayload#redactSent}. */
    static void redactSent(byte[] payload, int offset, int length) {
        if (isPlainAck(payload, offset, length)) {
            Endian.LITTLE.putLong(payload, offset + STATE_HEADER_BYTES + AckBundle.HASH_AT, 0);
            return;
        }
        int kept = isAlive(payload, offset, length)
                ? Math.min(length, EXTENSION_HEADER_BYTES + 1)
                : inspectedBytes(payload, offset, length);
        Arrays.fill(payload, offset + kept, offset + length, (byte) 0);
    }

    /** Returns whether the message is a well-formed probe that names this process. */
    static boolean probes(byte[] payload, int offset, int length, int nodeId, int pid) {
        if (!isProbe(payload, offset, length)) {
            return false;
        }
        for (int at = offset + PROBED_PROCESSES_AT; at < offset + length; at += PROCESS_BYTES) {
            if (Endian.LITTLE.getInt(payload, at) == nodeId
                    && Endian.LITTLE.getInt(payload, at + Integer.BYTES) == pid) {
                return true;
            }
        }
        return false;
    }

    /** Implements {@link CpgPayload#inspectedBytes}. */
    static int inspectedBytes(byte[] payload, int offset, int length) {
        if (payload.length - offset < Math.min(length, PROBED_PROCESSES_AT)) {
            return 0;
        }
        if (isExtension(payload, offset, length)) {
            return isProbe(payload, offset, length) ? length : STATE_HEADER_BYTES;
        }
        boolean isExchange = length >= STATE_HEADER_BYTES
                && type(payload, offset, length) <= LAST_EXCHANGE_TYPE
                && matches(payload, offset + Short.BYTES, STATE_MESSAGE)
                && Endian.LITTLE.getInt(payload, offset + RESERVED_AT) == 0;
        return isExchange ? Short.BYTES : 0;
    }

    private static boolean isProbe(byte[] payload, int offset, int length) {
        if (type(payload, offset, length) != PROBE || length < PROBED_PROCESSES_AT) {
            return false;
        }
        long count = Integer.toUnsignedLong(Endian.LITTLE.getInt(payload, offset + EXTENSION_HEADER_BYTES));
        return isExtension(payload, offset, length) && length == PROBED_PROCESSES_AT + count * PROCESS_BYTES;
    }

    private static boolean isExtension(byte[] payload, int offset, int length) {
        return length >= EXTENSION_HEADER_BYTES
                && matches(payload, offset + Short.BYTES, STATE_MESSAGE)
                && matches(payload, offset + EPOCH_AT, MARKER);
    }

    private static boolean matches(byte[] payload, int at, byte[] expected) {
        return Arrays.equals(payload, at, at + expected.length, expected, 0, expected.length);
    }

    private static int type(byte[] payload, int offset, int length) {
        return length < Short.BYTES ? -1 : Endian.LITTLE.getU16(payload, offset);
    }
}
