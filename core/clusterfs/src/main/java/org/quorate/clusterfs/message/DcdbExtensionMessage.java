package org.quorate.clusterfs.message;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.quorate.base.wire.Endian;

/**
 * A message in the DCDB group that only Quorate understands (spec 60 §4.9). It is sent as a state message with an epoch
 * that no exchange has, so Proxmox's pmxcfs drops it silently. The real epoch is the first part of the body.
 *
 * @param type one of the constants, or a type from a later release
 * @param epoch the epoch of the exchange to which the message belongs
 */
public record DcdbExtensionMessage(int type, SyncEpoch epoch, byte[] body) {
    public static final int HELLO = 0x5101;
    public static final int ACK = 0x5102;
    public static final int PROBE = 0x5103;
    public static final int ALIVE = 0x5104;
    public static final int FSYNC_REQUEST = 0x5105;
    public static final int FSYNC_DONE = 0x5106;
    public static final int GOODBYE = 0x5107;
    public static final int RING_STORED = 0x5108;
    public static final int ACK_BUNDLE = 0x5109;
    public static final int ACK_PREVIEW = 0x510a;

    /** The flag of ALIVE that lets the daemons bundle the acknowledgements (spec 60 §4.10). */
    private static final byte READS_BUNDLES = 1;

    /** The epoch that marks an extension. It cannot be a real epoch, because no member has the node ID 0. */
    private static final SyncEpoch MARKER = new SyncEpoch(0x51554f52, 0, new CpgProcessId(0, 0));

    /**
     * Encodes the message.
     *
     * @param time the sender's clock, in seconds
     */
    public byte[] encode(int time) {
        byte[] whole = new byte[SyncEpoch.LENGTH + body.length];
        epoch.putAt(whole, 0);
        System.arraycopy(body, 0, whole, SyncEpoch.LENGTH, body.length);
        return new PmxcfsMessage.Exchange(type, PmxcfsGroup.DCDB.protocolVersion(), time, MARKER, whole).encode();
    }

    /** Encodes a sign of life, with the sender's clock in seconds. */
    public static byte[] alive(int time) {
        return new DcdbExtensionMessage(ALIVE, SyncEpoch.NONE, new byte[] {READS_BUNDLES}).encode(time);
    }

    /** Encodes a request that these members show a sign of life, with the sender's clock in seconds. */
    public static byte[] probe(List<CpgProcessId> members, int time) {
        ByteBuffer body = ByteBuffer.allocate(4 + 8 * members.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(members.size());
        members.forEach(member -> body.putInt(member.nodeId()).putInt(member.pid()));
        return new DcdbExtensionMessage(PROBE, SyncEpoch.NONE, body.array()).encode(time);
    }

    /** Returns whether this probe names a member. */
    public boolean probes(CpgProcessId member) {
        ByteBuffer in = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN);
        for (int left = in.remaining() < 4 ? 0 : in.getInt(); left > 0 && in.remaining() >= 8; left--) {
            if (new CpgProcessId(in.getInt(), in.getInt()).equals(member)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the message is about a process or has epochs of its own, and so is valid whatever exchange it names. */
    public boolean isOfAnyExchange() {
        return type == PROBE || type == ALIVE || type == GOODBYE || type == ACK_BUNDLE || type == ACK_PREVIEW;
    }

    /** Returns false for the types of encoded message that a daemon may merge, drop or make up (spec 60 §4.10). */
    public static boolean isDeliveredAsSent(byte[] message) {
        int type = message.length < Short.BYTES ? 0 : Endian.LITTLE.getU16(message, 0);
        return type != ACK && type != ALIVE && type != ACK_BUNDLE && type != ACK_PREVIEW;
    }

    /** Returns whether a state message carries an extension. */
    public static boolean isIn(PmxcfsMessage.Exchange message) {
        return message.epoch().equals(MARKER) && message.body().length >= SyncEpoch.LENGTH;
    }

    /**
     * Extracts the extension from a state message.
     *
     * @param message a message for which {@link #isIn} is true
     */
    public static DcdbExtensionMessage of(PmxcfsMessage.Exchange message) {
        byte[] whole = message.body();
        return new DcdbExtensionMessage(
                message.type(), SyncEpoch.at(whole, 0), Arrays.copyOfRange(whole, SyncEpoch.LENGTH, whole.length));
    }
}
