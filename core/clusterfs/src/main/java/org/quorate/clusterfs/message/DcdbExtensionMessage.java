package org.quorate.clusterfs.message;

import java.util.Arrays;

/**
 * A message in the DCDB group that only Quorate understands (spec 60 §4.9). It is sent as a state message with an epoch
 * that no exchange has, so pmxcfs and earlier releases drop it silently. The real epoch is the first part of the body.
 *
 * @param type {@link #HELLO}, {@link #ACK}, or a type from a later release
 * @param epoch the epoch of the exchange to which the message belongs
 */
public record DcdbExtensionMessage(int type, SyncEpoch epoch, byte[] body) {
    public static final int HELLO = 0x5101;
    public static final int ACK = 0x5102;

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
