package org.quorate.ipc.message;

import org.quorate.base.wire.Endian;

/**
 * The cpg messages that carry application data (spec 40 §15.1, §15.3). They are most of the traffic, so they are read
 * and written in place, without copying the payload or allocating.
 */
public final class CpgDataMessages {
    private CpgDataMessages() {}

    private static int payloadLengthAt(int field, int headerBytes, byte[] buffer, int offset, int length) {
        if (length < headerBytes) {
            return -1;
        }
        int payload = Endian.LITTLE.getInt(buffer, offset + field);
        return payload < 0 || payload > length - headerBytes ? -1 : payload;
    }

    /**
     * The multicast request, which has no response, 40+n bytes.
     *
     * <pre>
     * 24  u32  guarantee, ignored: always agreed order
     * 32  u32  n
     * 40       payload
     * </pre>
     */
    public static final class Multicast {
        /** The offset of the payload. */
        public static final int PAYLOAD = 40;

        private static final int GUARANTEE = 24;
        private static final int LENGTH = 32;

        private Multicast() {}

        /** Returns the length of the payload, or -1 if the message is too short for it. */
        public static int payloadLength(byte[] buffer, int offset, int length) {
            return payloadLengthAt(LENGTH, PAYLOAD, buffer, offset, length);
        }

        public static int guarantee(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + GUARANTEE);
        }

        /** Encodes a request and leaves its payload to be filled in. */
        public static byte[] encode(int guarantee, int payloadLength) {
            byte[] message = IpcMessageHeader.request(CpgMessages.MULTICAST, PAYLOAD + payloadLength);
            Endian.LITTLE.putInt(message, GUARANTEE, guarantee);
            Endian.LITTLE.putInt(message, LENGTH, payloadLength);
            return message;
        }

        public static byte[] encode(int guarantee, byte[] payload) {
            byte[] message = encode(guarantee, payload.length);
            System.arraycopy(payload, 0, message, PAYLOAD, payload.length);
            return message;
        }
    }

    /**
     * A fragment of a long message, 56+f bytes.
     *
     * <pre>
     * 24  u32  guarantee
     * 32  u32  length of the whole message
     * 40  u32  f
     * 48  u32  1 first, 2 continued, 3 last
     * 56       payload
     * </pre>
     */
    public static final class PartialMulticast {
        /** The offset of the payload. */
        public static final int PAYLOAD = 56;

        /** The {@link #type} of a message's first fragment. */
        public static final int FIRST = 1;

        /** The {@link #type} of a message's last fragment. */
        public static final int LAST = 3;

        private static final int GUARANTEE = 24;
        private static final int TOTAL = 32;
        private static final int LENGTH = 40;
        private static final int TYPE = 48;

        private PartialMulticast() {}

        /** Returns the length of the payload, or -1 if the message is too short for it. */
        public static int payloadLength(byte[] buffer, int offset, int length) {
            return payloadLengthAt(LENGTH, PAYLOAD, buffer, offset, length);
        }

        public static int totalLength(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + TOTAL);
        }

        public static int type(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + TYPE);
        }

        public static byte[] encode(int guarantee, int totalLength, int type, byte[] payload) {
            byte[] message = IpcMessageHeader.request(CpgMessages.PARTIAL_MULTICAST, PAYLOAD + payload.length);
            Endian.LITTLE.putInt(message, GUARANTEE, guarantee);
            Endian.LITTLE.putInt(message, TOTAL, totalLength);
            Endian.LITTLE.putInt(message, LENGTH, payload.length);
            Endian.LITTLE.putInt(message, TYPE, type);
            System.arraycopy(payload, 0, message, PAYLOAD, payload.length);
            return message;
        }
    }

    /**
     * The event that delivers a message to a group member, 184+n bytes.
     *
     * <pre>
     *  24  group  name
     * 160  u32    n
     * 168  u32    sending node
     * 176  u32    sending process
     * 184         payload
     * </pre>
     */
    public static final class Deliver {
        /** The offset of the payload. */
        public static final int PAYLOAD = 184;

        private static final int GROUP = 24;
        private static final int LENGTH = 160;
        private static final int NODE = 168;
        private static final int PID = 176;

        private Deliver() {}

        /** Returns a header with the fields that are the same for all messages of a group. */
        public static byte[] head(byte[] group) {
            byte[] head = IpcMessageHeader.event(CpgMessages.DELIVER, PAYLOAD);
            IpcFieldCodec.putGroup(head, GROUP, group);
            return head;
        }

        /** Fills in the header fields that differ from message to message. */
        public static void putSender(byte[] head, int nodeId, int pid, int payloadLength) {
            IpcMessageHeader.putSize(head, PAYLOAD + payloadLength);
            Endian.LITTLE.putInt(head, LENGTH, payloadLength);
            Endian.LITTLE.putInt(head, NODE, nodeId);
            Endian.LITTLE.putInt(head, PID, pid);
        }

        /** Returns the length of the payload, or -1 if the event is too short for it. */
        public static int payloadLength(byte[] buffer, int offset, int length) {
            return payloadLengthAt(LENGTH, PAYLOAD, buffer, offset, length);
        }

        public static int nodeId(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + NODE);
        }

        public static int pid(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + PID);
        }
    }

    /**
     * The event that delivers a fragment to a group member, 200+f bytes.
     *
     * <pre>
     *  24  group  name
     * 160  u32    length of the whole message
     * 168  u32    f
     * 176  u32    sending node
     * 184  u32    sending process
     * 192  u32    1 first, 2 continued, 3 last
     * 200         payload
     * </pre>
     */
    public static final class PartialDeliver {
        /** The offset of the payload. */
        public static final int PAYLOAD = 200;

        private static final int GROUP = 24;
        private static final int TOTAL = 160;
        private static final int LENGTH = 168;
        private static final int NODE = 176;
        private static final int PID = 184;
        private static final int TYPE = 192;

        private PartialDeliver() {}

        /** Returns a header with the fields that are the same for all messages of a group. */
        public static byte[] head(byte[] group) {
            byte[] head = IpcMessageHeader.event(CpgMessages.PARTIAL_DELIVER, PAYLOAD);
            IpcFieldCodec.putGroup(head, GROUP, group);
            return head;
        }

        /** Fills in the header fields that differ from fragment to fragment. */
        public static void putFragment(byte[] head, int nodeId, int pid, int totalLength, int type, int payloadLength) {
            IpcMessageHeader.putSize(head, PAYLOAD + payloadLength);
            Endian.LITTLE.putInt(head, TOTAL, totalLength);
            Endian.LITTLE.putInt(head, LENGTH, payloadLength);
            Endian.LITTLE.putInt(head, NODE, nodeId);
            Endian.LITTLE.putInt(head, PID, pid);
            Endian.LITTLE.putInt(head, TYPE, type);
        }

        /** Returns the length of the payload, or -1 if the event is too short for it. */
        public static int payloadLength(byte[] buffer, int offset, int length) {
            return payloadLengthAt(LENGTH, PAYLOAD, buffer, offset, length);
        }

        public static int totalLength(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + TOTAL);
        }

        public static int nodeId(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + NODE);
        }

        public static int pid(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + PID);
        }

        public static int type(byte[] buffer, int offset) {
            return Endian.LITTLE.getInt(buffer, offset + TYPE);
        }
    }
}
