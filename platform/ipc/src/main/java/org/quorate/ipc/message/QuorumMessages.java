package org.quorate.ipc.message;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.wire.Endian;

/** The messages of the quorum service (spec 40 §12). Lists marked "early" start before the end of their C structure. */
public final class QuorumMessages {
    public static final int GET_QUORATE = 0;
    public static final int TRACK_START = 1;
    public static final int TRACK_STOP = 2;
    public static final int GET_TYPE = 3;
    public static final int MODEL_GET_TYPE = 4;

    public static final int GET_TYPE_RESPONSE = 4;
    public static final int MODEL_GET_TYPE_RESPONSE = 5;

    public static final int NOTIFICATION_V0 = 3;
    public static final int QUORUM_V1 = 6;
    public static final int NODE_LIST_V1 = 7;

    private QuorumMessages() {}

    /**
     * The only event of model 0, 48+4n bytes.
     *
     * <pre>
     * 24  i32     quorate
     * 32  u64     ring sequence
     * 40  u32     n
     * 44  u32[n]  members, early
     * </pre>
     */
    public record NotificationV0(boolean quorate, long ringSequence, int[] view) implements IpcMessage {
        private static final int BASE = 48;
        private static final int QUORATE = 24;
        private static final int RING_SEQUENCE = 32;
        private static final int COUNT = 40;
        private static final int VIEW = 44;

        @Override
        public byte[] encode() {
            byte[] message = IpcMessageHeader.event(NOTIFICATION_V0, BASE + Integer.BYTES * view.length);
            Endian.LITTLE.putInt(message, QUORATE, quorate ? 1 : 0);
            Endian.LITTLE.putLong(message, RING_SEQUENCE, ringSequence);
            Endian.LITTLE.putInt(message, COUNT, view.length);
            IpcFieldCodec.putInts(message, VIEW, view);
            return message;
        }
    }

    /**
     * The quorum event of model 1, 56+4n bytes.
     *
     * <pre>
     * 24  i32     quorate
     * 32  ring    ring id
     * 48  u32     n
     * 52  u32[n]  members, early
     * </pre>
     */
    public record QuorumV1(boolean quorate, RingId ringId, int[] view) implements IpcMessage {
        private static final int BASE = 56;
        private static final int QUORATE = 24;
        private static final int RING = 32;
        private static final int COUNT = 48;
        private static final int VIEW = 52;

        @Override
        public byte[] encode() {
            byte[] message = IpcMessageHeader.event(QUORUM_V1, BASE + Integer.BYTES * view.length);
            Endian.LITTLE.putInt(message, QUORATE, quorate ? 1 : 0);
            IpcFieldCodec.putRing(message, RING, ringId);
            Endian.LITTLE.putInt(message, COUNT, view.length);
            IpcFieldCodec.putInts(message, VIEW, view);
            return message;
        }

        public static @Nullable QuorumV1 decode(byte[] buffer, int offset, int length) {
            if (length < BASE) {
                return null;
            }
            int count = Endian.LITTLE.getInt(buffer, offset + COUNT);
            if (!IpcFieldCodec.fits(count, Integer.BYTES, VIEW, length)) {
                return null;
            }
            return new QuorumV1(
                    Endian.LITTLE.getInt(buffer, offset + QUORATE) != 0,
                    IpcFieldCodec.ring(buffer, offset + RING),
                    IpcFieldCodec.ints(buffer, offset + VIEW, count));
        }
    }

    /**
     * The node list event of model 1, 64+4(m+j+l) bytes.
     *
     * <pre>
     * 24  ring      ring id
     * 40  u32       m members
     * 48  u32       j joined
     * 56  u32       l left
     * 60  u32[...]  members, joined, left; early
     * </pre>
     */
    public record NodeListV1(RingId ringId, int[] members, int[] joined, int[] left) implements IpcMessage {
        private static final int BASE = 64;
        private static final int RING = 24;
        private static final int MEMBERS = 40;
        private static final int JOINED = 48;
        private static final int LEFT = 56;
        private static final int LISTS = 60;

        @Override
        public byte[] encode() {
            int entries = members.length + joined.length + left.length;
            byte[] message = IpcMessageHeader.event(NODE_LIST_V1, BASE + Integer.BYTES * entries);
            IpcFieldCodec.putRing(message, RING, ringId);
            Endian.LITTLE.putInt(message, MEMBERS, members.length);
            Endian.LITTLE.putInt(message, JOINED, joined.length);
            Endian.LITTLE.putInt(message, LEFT, left.length);
            int[] all = Arrays.copyOf(members, entries);
            System.arraycopy(joined, 0, all, members.length, joined.length);
            System.arraycopy(left, 0, all, members.length + joined.length, left.length);
            IpcFieldCodec.putInts(message, LISTS, all);
            return message;
        }
    }
}
