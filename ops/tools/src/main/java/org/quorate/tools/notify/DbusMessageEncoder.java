package org.quorate.tools.notify;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Encodes the D-Bus messages that a sender of signals needs. They are little-endian, with strings and unsigned numbers
 * as arguments.
 */
final class DbusMessageEncoder {
    private static final int METHOD_CALL = 1;
    private static final int SIGNAL = 4;
    private static final int PROTOCOL = 1;

    private static final int PATH = 1;
    private static final int INTERFACE = 2;
    private static final int MEMBER = 3;
    private static final int DESTINATION = 6;
    private static final int SIGNATURE = 8;

    private static final String BUS = "org.freedesktop.DBus";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private DbusMessageEncoder() {}

    /** Returns the Hello call with which every connection must start. */
    static byte[] hello(int serial) {
        DbusMessageEncoder fields = fields("/org/freedesktop/DBus", BUS, "Hello");
        fields.field(DESTINATION, "s").string(BUS);
        return whole(METHOD_CALL, serial, fields, new DbusMessageEncoder());
    }

    static byte[] of(NotifydEvent notifydEvent, int serial) {
        return switch (notifydEvent) {
            case NotifydEvent.MemberChange member ->
                signal(serial, "NodeStateChange", member.name(), member.nodeId(), member.address(), member.state());
            case NotifydEvent.QuorumChange quorum ->
                signal(serial, "QuorumStateChange", quorum.host(), quorum.nodeId(), quorum.state());
            case NotifydEvent.ClientChange client ->
                signal(
                        serial,
                        "ConnectionStateChange",
                        client.host(),
                        client.nodeId(),
                        client.client(),
                        client.state());
            // corosync-notifyd has no separate signal name for link changes.
            case NotifydEvent.LinkChange link ->
                signal(
                        serial,
                        "QuorumStateChange",
                        link.host(),
                        link.nodeId(),
                        link.peerId(),
                        link.link(),
                        link.state());
        };
    }

    private static byte[] signal(int serial, String name, Object... arguments) {
        DbusMessageEncoder body = new DbusMessageEncoder();
        StringBuilder types = new StringBuilder();
        for (Object argument : arguments) {
            if (argument instanceof Integer number) {
                types.append('u');
                body.number(number);
            } else {
                types.append('s');
                body.string(argument.toString());
            }
        }
        DbusMessageEncoder fields = fields("/org/corosync", "org.corosync", name);
        fields.field(SIGNATURE, "g").signature(types.toString());
        return whole(SIGNAL, serial, fields, body);
    }

    private static DbusMessageEncoder fields(String path, String interfaceName, String member) {
        DbusMessageEncoder fields = new DbusMessageEncoder();
        fields.field(PATH, "o").string(path);
        fields.field(INTERFACE, "s").string(interfaceName);
        fields.field(MEMBER, "s").string(member);
        return fields;
    }

    /** Assembles a message. The fields and the body both start at a multiple of 8, so they keep their alignment. */
    private static byte[] whole(int type, int serial, DbusMessageEncoder fields, DbusMessageEncoder body) {
        DbusMessageEncoder message = new DbusMessageEncoder();
        message.bytes.writeBytes(new byte[] {'l', (byte) type, 0, PROTOCOL});
        message.number(body.bytes.size());
        message.number(serial);
        message.number(fields.bytes.size());
        message.bytes.writeBytes(fields.bytes.toByteArray());
        message.align(Long.BYTES);
        message.bytes.writeBytes(body.bytes.toByteArray());
        return message.bytes.toByteArray();
    }

    private DbusMessageEncoder field(int code, String type) {
        align(Long.BYTES);
        bytes.write(code);
        signature(type);
        return this;
    }

    private void signature(String types) {
        bytes.write(types.length());
        bytes.writeBytes(types.getBytes(StandardCharsets.US_ASCII));
        bytes.write(0);
    }

    private void string(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        number(encoded.length);
        bytes.writeBytes(encoded);
        bytes.write(0);
    }

    private void number(int value) {
        align(Integer.BYTES);
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            bytes.write(value >> shift);
        }
    }

    private void align(int multiple) {
        while (bytes.size() % multiple != 0) {
            bytes.write(0);
        }
    }
}
