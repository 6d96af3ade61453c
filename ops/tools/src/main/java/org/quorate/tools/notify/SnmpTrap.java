package org.quorate.tools.notify;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;

/** Encodes a notification as an SNMPv2c trap of COROSYNC-MIB, in the basic encoding rules of ASN.1. */
final class SnmpTrap {
    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int OBJECT_ID = 0x06;
    private static final int SEQUENCE = 0x30;
    private static final int UNSIGNED = 0x42;
    private static final int TIME_TICKS = 0x43;
    private static final int TRAP = 0xA7;
    private static final int VERSION_2C = 1;

    /** The OID 1.3.6.1.2.1.1.3.0. */
    private static final byte[] UP_TIME = HexFormat.of().parseHex("2b06010201010300");

    /** The OID 1.3.6.1.6.3.1.1.4.1.0. */
    private static final byte[] TRAP_ID = HexFormat.of().parseHex("2b060106030101040100");

    /** The OID 1.3.6.1.4.1.35488. */
    private static final byte[] ENTERPRISE = HexFormat.of().parseHex("2b06010401829520");

    private static final int NODE_TRAP = 1;
    private static final int QUORUM_TRAP = 2;
    private static final int LINK_TRAP = 4;

    private static final int NODE_NAME = 1;
    private static final int NODE_ID = 2;
    private static final int NODE_STATUS = 3;
    private static final int NODE_ADDRESS = 4;
    private static final int LOCAL_ID = 5;
    private static final int QUORUM = 21;
    private static final int LINK_NUMBER = 60;
    private static final int LINK_STATUS = 61;

    private SnmpTrap() {}

    /** Returns the datagram, or {@code null} for a notification that has no trap. */
    static byte @Nullable [] encode(NotifydEvent notifydEvent, String community, int requestId, long epochSeconds) {
        byte[] variables = switch (notifydEvent) {
            case NotifydEvent.MemberChange member ->
                joined(
                        kind(NODE_TRAP),
                        variable(NODE_NAME, text(member.name())),
                        variable(NODE_ID, unsigned(member.nodeId())),
                        variable(NODE_ADDRESS, text(member.address())),
                        variable(NODE_STATUS, text(member.state())));
            case NotifydEvent.QuorumChange quorum ->
                joined(
                        kind(QUORUM_TRAP),
                        variable(NODE_NAME, text(quorum.host())),
                        variable(NODE_ID, unsigned(quorum.nodeId())),
                        variable(QUORUM, text(quorum.state())));
            case NotifydEvent.LinkChange link ->
                joined(
                        kind(LINK_TRAP),
                        variable(NODE_NAME, text(link.host())),
                        variable(LOCAL_ID, unsigned(link.nodeId())),
                        variable(NODE_ID, unsigned(link.peerId())),
                        variable(LINK_NUMBER, number(INTEGER, link.link())),
                        variable(LINK_STATUS, text(link.state())));
            case NotifydEvent.ClientChange _ -> null;
        };
        if (variables == null) {
            return null;
        }
        // As in corosync-notifyd, the uptime field holds the time of day.
        byte[] time = element(SEQUENCE, element(OBJECT_ID, UP_TIME), number(TIME_TICKS, epochSeconds));
        byte[] noError = number(INTEGER, 0);
        return element(
                SEQUENCE,
                number(INTEGER, VERSION_2C),
                text(community),
                element(TRAP, number(INTEGER, requestId), noError, noError, element(SEQUENCE, time, variables)));
    }

    private static byte[] kind(int trap) {
        return element(
                SEQUENCE, element(OBJECT_ID, TRAP_ID), element(OBJECT_ID, ENTERPRISE, new byte[] {0, (byte) trap}));
    }

    private static byte[] variable(int object, byte[] value) {
        return element(SEQUENCE, element(OBJECT_ID, ENTERPRISE, new byte[] {1, (byte) object}), value);
    }

    private static byte[] text(String text) {
        return element(OCTETS, SurrogateEscape.encode(text));
    }

    private static byte[] unsigned(int value) {
        return number(UNSIGNED, Integer.toUnsignedLong(value));
    }

    private static byte[] number(int tag, long value) {
        return element(tag, BigInteger.valueOf(value).toByteArray());
    }

    private static byte[] element(int tag, byte[]... parts) {
        byte[] content = joined(parts);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length >= 0x80) {
            int digits = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
            out.write(0x80 | digits);
            for (int digit = digits - 1; digit > 0; digit--) {
                out.write(content.length >> (digit * Byte.SIZE));
            }
        }
        out.write(content.length);
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
