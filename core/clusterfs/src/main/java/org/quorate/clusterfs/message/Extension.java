package org.quorate.clusterfs.message;

import java.util.Arrays;

/**
 * A message of the tree's group that only Quorate understands (spec 60 §4.9). It travels as a state message with an epoch that no exchange
 * has, so pmxcfs and earlier releases drop it silently. The real epoch is the first part of the body.
 *
 * @param type {@link #HELLO}, {@link #ACK}, or one of a later release
 * @param epoch of the exchange to which it belongs
 */
public record Extension(int type, Epoch epoch, byte[] body) {
    public static final int HELLO = 0x5101;
    public static final int ACK = 0x5102;

    /** No member has the node id 0. */
    private static final Epoch MARKER = new Epoch(0x51554f52, 0, new ProcessId(0, 0));

    /** @param time seconds of the sender's clock */
    public byte[] encode(int time) {
        byte[] whole = new byte[Epoch.LENGTH + body.length];
        epoch.putAt(whole, 0);
        System.arraycopy(body, 0, whole, Epoch.LENGTH, body.length);
        return new Message.Exchange(type, Group.DCDB.protocolVersion(), time, MARKER, whole).encode();
    }

    /** Returns whether a state message carries an extension. */
    public static boolean isIn(Message.Exchange message) {
        return message.epoch().equals(MARKER) && message.body().length >= Epoch.LENGTH;
    }

    /** @param message one for which {@link #isIn} holds */
    public static Extension of(Message.Exchange message) {
        byte[] whole = message.body();
        return new Extension(message.type(), Epoch.at(whole, 0), Arrays.copyOfRange(whole, Epoch.LENGTH, whole.length));
    }
}
