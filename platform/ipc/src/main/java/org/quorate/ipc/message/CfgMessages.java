package org.quorate.ipc.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/** The messages of the cfg service (spec 40 §14). The IDs of responses differ from those of their requests. */
public final class CfgMessages {
    public static final int RING_STATUS_GET = 0;
    public static final int RING_REENABLE = 1;
    public static final int KILL_NODE = 2;
    public static final int TRY_SHUTDOWN = 3;
    public static final int REPLY_TO_SHUTDOWN = 4;
    public static final int GET_NODE_ADDRESSES = 5;
    public static final int LOCAL_GET = 6;
    public static final int RELOAD = 7;
    public static final int REOPEN_LOG_FILES = 8;
    public static final int NODE_STATUS_GET = 9;
    public static final int TRACK_START = 10;
    public static final int TRACK_STOP = 11;

    public static final int RING_STATUS_RESPONSE = 0;
    public static final int RING_REENABLE_RESPONSE = 1;
    public static final int TRACK_START_RESPONSE = 2;
    public static final int TRACK_STOP_RESPONSE = 3;
    public static final int KILL_NODE_RESPONSE = 8;
    public static final int TRY_SHUTDOWN_RESPONSE = 9;
    public static final int NODE_ADDRESSES_RESPONSE = 11;
    public static final int LOCAL_GET_RESPONSE = 12;
    public static final int REPLY_TO_SHUTDOWN_RESPONSE = 13;
    public static final int RELOAD_RESPONSE = 14;
    public static final int REOPEN_LOG_FILES_RESPONSE = 15;
    public static final int NODE_STATUS_RESPONSE = 16;

    public static final int TEST_SHUTDOWN_EVENT = 10;

    private static final int OK = 1;

    private CfgMessages() {}

    /**
     * The request to kill a node, 288 bytes: node u32 @16, length of the reason with its NUL u16 @24, reason char[256]
     * @26 (not aligned).
     */
    public record KillNode(int nodeId, String reason) implements IpcMessage {
        private static final int BYTES = 288;
        private static final int NODE = 16;
        private static final int REASON_LENGTH = 24;
        private static final int REASON = 26;
        private static final int REASON_BYTES = 256;

        @Override
        public byte[] encode() {
            byte[] message = IpcMessageHeader.request(KILL_NODE, BYTES);
            Endian.LITTLE.putInt(message, NODE, nodeId);
            Endian.LITTLE.putShort(message, REASON_LENGTH, Math.min(reason.length() + 1, REASON_BYTES));
            IpcFieldCodec.putText(message, REASON, REASON_BYTES, reason);
            return message;
        }

        public static @Nullable KillNode decode(byte[] buffer, int offset, int length) {
            if (length < BYTES) {
                return null;
            }
            int said = Endian.LITTLE.getU16(buffer, offset + REASON_LENGTH);
            return new KillNode(
                    Endian.LITTLE.getInt(buffer, offset + NODE),
                    IpcFieldCodec.text(buffer, offset + REASON, Math.min(said, REASON_BYTES)));
        }
    }

    /** The request for a node's link status, 32 bytes: node u32 @16, version of the answer u32 @24. */
    public record NodeStatusGet(int nodeId, int version) implements IpcMessage {
        private static final int BYTES = 32;
        private static final int NODE = 16;
        private static final int VERSION = 24;

        @Override
        public byte[] encode() {
            byte[] message = IpcMessageHeader.request(NODE_STATUS_GET, BYTES);
            Endian.LITTLE.putInt(message, NODE, nodeId);
            Endian.LITTLE.putInt(message, VERSION, version);
            return message;
        }

        public static @Nullable NodeStatusGet decode(byte[] buffer, int offset, int length) {
            return length < BYTES
                    ? null
                    : new NodeStatusGet(
                            Endian.LITTLE.getInt(buffer, offset + NODE),
                            Endian.LITTLE.getInt(buffer, offset + VERSION));
        }
    }

    /**
     * One link of this node, with a name such as {@code "0 10.0.0.1"} and a status with one character per node, such as
     * {@code "n33"}.
     */
    public record Interface(String name, String status) {}

    /**
     * The response with the ring status, 10272 bytes: count u32 @24, names char[16][128] @32, states char[16][512]
     * @2080.
     */
    public record RingStatusResponse(int error, List<Interface> interfaces) implements IpcMessage {
        /** The maximum lengths of a name and, below, of a status, in characters. */
        public static final int MAX_NAME = 124;

        public static final int MAX_STATUS = 511;

        private static final int BYTES = 10272;
        private static final int COUNT = 24;
        private static final int NAMES = 32;
        private static final int STATES = 2080;
        private static final int NAME_BYTES = 128;
        private static final int STATUS_BYTES = 512;
        private static final int MAX_INTERFACES = 16;

        public RingStatusResponse {
            interfaces = List.copyOf(interfaces.subList(0, Math.min(MAX_INTERFACES, interfaces.size())));
        }

        @Override
        public byte[] encode() {
            byte[] message = IpcMessageHeader.response(RING_STATUS_RESPONSE, BYTES, error);
            Endian.LITTLE.putInt(message, COUNT, interfaces.size());
            for (int i = 0; i < interfaces.size(); i++) {
                IpcFieldCodec.putText(message, NAMES + NAME_BYTES * i, NAME_BYTES, interfaces.get(i).name);
                IpcFieldCodec.putText(message, STATES + STATUS_BYTES * i, STATUS_BYTES, interfaces.get(i).status);
            }
            return message;
        }
    }

    /**
     * The response with a node's addresses, 32+16k bytes: family u32 @24 (2 or 10), k u32 @28, addresses of 16 bytes
     * each @32. An IPv4 address occupies the first 4 bytes.
     *
     * @param addresses the addresses, each 4 or 16 bytes long
     */
    public record NodeAddressesResponse(int error, List<byte[]> addresses) implements IpcMessage {
        private static final int FAMILY = 24;
        private static final int COUNT = 28;
        private static final int ADDRESSES = 32;
        private static final int ADDRESS_BYTES = 16;
        private static final int V4_BYTES = 4;
        private static final int AF_INET = 2;
        private static final int AF_INET6 = 10;

        public NodeAddressesResponse {
            addresses = List.copyOf(addresses);
        }

        @Override
        public byte[] encode() {
            int bytes = ADDRESSES + ADDRESS_BYTES * addresses.size();
            byte[] message = IpcMessageHeader.response(NODE_ADDRESSES_RESPONSE, bytes, error);
            boolean v4 = addresses.isEmpty() || addresses.getFirst().length == V4_BYTES;
            Endian.LITTLE.putInt(message, FAMILY, error == OK ? v4 ? AF_INET : AF_INET6 : 0);
            Endian.LITTLE.putInt(message, COUNT, addresses.size());
            for (int i = 0; i < addresses.size(); i++) {
                byte[] address = addresses.get(i);
                System.arraycopy(address, 0, message, ADDRESSES + ADDRESS_BYTES * i, address.length);
            }
            return message;
        }

        public static @Nullable NodeAddressesResponse decode(byte[] buffer, int offset, int length) {
            if (length < ADDRESSES) {
                return null;
            }
            int error = IpcMessageHeader.error(buffer, offset);
            if (error != OK) {
                return new NodeAddressesResponse(error, List.of());
            }
            int count = Endian.LITTLE.getInt(buffer, offset + COUNT);
            if (!IpcFieldCodec.fits(count, ADDRESS_BYTES, ADDRESSES, length)) {
                return null;
            }
            int bytes = Endian.LITTLE.getInt(buffer, offset + FAMILY) == AF_INET6 ? ADDRESS_BYTES : V4_BYTES;
            List<byte[]> addresses = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                int start = offset + ADDRESSES + ADDRESS_BYTES * i;
                addresses.add(Arrays.copyOfRange(buffer, start, start + bytes));
            }
            return new NodeAddressesResponse(error, addresses);
        }
    }

    /**
     * The event that asks a client to agree to a shutdown, 32 bytes: flags u32 @24. The error field is 1, or 5 after
     * the timeout.
     */
    public record TestShutdown(int error, int flags) implements IpcMessage {
        private static final int BYTES = 32;
        private static final int FLAGS = 24;

        @Override
        public byte[] encode() {
            byte[] message = IpcMessageHeader.response(TEST_SHUTDOWN_EVENT, BYTES, error);
            Endian.LITTLE.putInt(message, FLAGS, flags);
            return message;
        }
    }
}
