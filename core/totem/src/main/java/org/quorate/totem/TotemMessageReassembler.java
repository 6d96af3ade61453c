package org.quorate.totem;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.totem.wire.MembJoin;

/**
 * Unpacks and reassembles the messages in delivered packets, and passes them to their groups (spec 20 §7.6). A complete
 * message is delivered in place; only one that continues in the next packet is copied.
 *
 * <p>After a missing fragment, corosync discards every packet until one ends with a complete message. This class skips
 * only the part whose beginning is unknown, because the other members of the configuration deliver the rest too.
 */
final class TotemMessageReassembler {
    /** The maximum size of an application message, in bytes (spec 20 §1). */
    static final int MAX_APPLICATION_MESSAGE = 1 << 20;

    /** The allowance for headers and rounding on top of that maximum, in bytes. */
    static final int MAX_PACKET = 65536;

    private static final int MAX_BYTES = MAX_APPLICATION_MESSAGE + MAX_PACKET;
    private static final int IDLE_BUFFERS = 4;
    private static final int FIRST_CAPACITY = 1 << 16;

    private final TotemListener above;
    private final TotemLog log;
    private final SrpStats stats;
    private final PartialMessages regular = new PartialMessages();
    private final PartialMessages trans = new PartialMessages();
    private final byte[][] idle = new byte[IDLE_BUFFERS][];
    private int idleCount;
    private boolean useTrans = true;

    TotemMessageReassembler(TotemListener above, TotemLog log, SrpStats stats) {
        this.above = above;
        this.log = log;
        this.stats = stats;
    }

    /** Selects the set of partial messages. A separate, transitional set is used during a synchronisation. */
    void useTrans(boolean use) {
        useTrans = use;
    }

    /** Discards a node's partial messages. */
    void drop(int nodeId) {
        regular.remove(nodeId, this);
        trans.remove(nodeId, this);
    }

    /** Handles the next packet in the total order. */
    void receive(int sender, Endian order, byte[] buffer, int offset, int length) {
        if (length < PackedMessageLayout.FIXED_BYTES) {
            log.warning(
                    "Message (totempg_mcast) received from node %s is too short...  Ignoring.",
                    Integer.toUnsignedString(sender));
            return;
        }
        int count = PackedMessageLayout.count(buffer, offset, order);
        int headers = PackedMessageLayout.FIXED_BYTES + 2 * count;
        if (length < headers) {
            log.warning(
                    "Message (totempg_mcast datasize) received from node %s is too short...  Ignoring.",
                    Integer.toUnsignedString(sender));
            return;
        }
        int expected = headers;
        for (int i = 0; i < count; i++) {
            expected += PackedMessageLayout.partLength(buffer, offset, i, order);
        }
        if (expected != length) {
            log.warning(
                    "Message (totempg_mcast) received from node %s doesn't have expected length of %d (has %d) bytes..."
                            + "  Ignoring.",
                    Integer.toUnsignedString(sender), expected, length);
            return;
        }
        if (count > 0) {
            take(sender, order, buffer, offset, count, offset + headers);
        }
    }

    private void take(int sender, Endian order, byte[] buffer, int packet, int count, int data) {
        // One set is used for the whole packet, even if a message in it ends the synchronisation.
        PartialMessages partials = useTrans ? trans : regular;
        int fragmented = PackedMessageLayout.fragmented(buffer, packet);
        int continuation = PackedMessageLayout.continuation(buffer, packet);
        int expected = partials.lastFragment(sender);
        boolean skipFirst = false;
        if (continuation != expected) {
            log.debug("fragmented continuation %d is not equal to assembly last_frag_num %d", continuation, expected);
            partials.remove(sender, this);
            skipFirst = continuation != 0;
        }
        int at = data;
        int complete = fragmented == 0 ? count : count - 1;
        for (int i = 0; i < complete; i++) {
            int partLength = PackedMessageLayout.partLength(buffer, packet, i, order);
            if (i > 0 || !skipFirst) {
                complete(partials, i == 0, sender, order, buffer, at, partLength);
            }
            at += partLength;
        }
        if (fragmented != 0 && (count > 1 || !skipFirst)) {
            int partLength = PackedMessageLayout.partLength(buffer, packet, count - 1, order);
            begin(partials, sender, buffer, at, partLength, fragmented);
        }
    }

    private void complete(
            PartialMessages partials, boolean first, int sender, Endian order, byte[] buffer, int offset, int length) {
        PartialMessage partial = first ? partials.take(sender) : null;
        if (partial == null) {
            deliver(sender, order, buffer, offset, length);
            return;
        }
        if (append(partial, buffer, offset, length)) {
            deliver(sender, order, partial.data, 0, partial.size);
        }
        recycle(partial);
    }

    /** Stores a part that continues in the next packet. */
    private void begin(PartialMessages partials, int sender, byte[] buffer, int offset, int length, int fragmented) {
        PartialMessage partial = partials.find(sender);
        if (partial == null) {
            partial = new PartialMessage(sender, idleCount > 0 ? idle[--idleCount] : new byte[FIRST_CAPACITY]);
            if (!partials.add(partial)) {
                stats.rxMsgDropped++;
                recycle(partial);
                return;
            }
        }
        partial.lastFragment = fragmented;
        if (!append(partial, buffer, offset, length)) {
            partials.remove(sender, this);
        }
    }

    /** Appends a part, or returns false if the message would exceed the maximum size. */
    private boolean append(PartialMessage partial, byte[] buffer, int offset, int length) {
        int needed = partial.size + length;
        if (needed > MAX_BYTES) {
            stats.rxMsgDropped++;
            return false;
        }
        if (needed > partial.data.length) {
            partial.data = Arrays.copyOf(partial.data, Math.min(MAX_BYTES, Math.max(needed, 2 * partial.data.length)));
        }
        System.arraycopy(buffer, offset, partial.data, partial.size, length);
        partial.size = needed;
        return true;
    }

    private void recycle(PartialMessage partial) {
        if (idleCount < IDLE_BUFFERS) {
            idle[idleCount++] = partial.data;
        }
    }

    /** Delivers a complete message to the groups that it names. */
    private void deliver(int sender, Endian order, byte[] buffer, int offset, int length) {
        int count = length < PackedMessageLayout.GROUP_COUNT_BYTES ? 0 : order.getU16(buffer, offset);
        int names = PackedMessageLayout.GROUP_COUNT_BYTES + 2 * count;
        if (count == 0 || count > PackedMessageLayout.MAX_GROUPS || names > length) {
            stats.rxMsgDropped++;
            return;
        }
        boolean services = false;
        boolean sync = false;
        int at = names;
        for (int i = 0; i < count; i++) {
            int nameLength = order.getU16(buffer, offset + PackedMessageLayout.GROUP_COUNT_BYTES + 2 * i);
            if (nameLength > length - at) {
                stats.rxMsgDropped++;
                return;
            }
            services |= PackedMessageLayout.isName(TotemGroup.SERVICES, buffer, offset + at, nameLength);
            sync |= PackedMessageLayout.isName(TotemGroup.SYNC, buffer, offset + at, nameLength);
            at += nameLength;
        }
        if (sync) {
            above.onMessage(TotemGroup.SYNC, sender, order, buffer, offset + at, length - at);
        }
        if (services) {
            above.onMessage(TotemGroup.SERVICES, sender, order, buffer, offset + at, length - at);
        }
    }

    /** The beginning of a message whose remaining fragments have not arrived yet. */
    private static final class PartialMessage {
        final int sender;
        byte[] data;
        int size;
        int lastFragment;

        PartialMessage(int sender, byte[] data) {
            this.sender = sender;
            this.data = data;
        }
    }

    /** Holds at most one partial message per sender. A list is enough, because there are few senders. */
    private static final class PartialMessages {
        private static final int BOUND = MembJoin.MAX_PROCESSORS;

        private @Nullable PartialMessage[] list = new PartialMessage[8];
        private int size;

        int lastFragment(int sender) {
            PartialMessage partial = find(sender);
            return partial == null ? 0 : partial.lastFragment;
        }

        @Nullable
        PartialMessage find(int sender) {
            for (int i = 0; i < size; i++) {
                PartialMessage partial = list[i];
                if (partial != null && partial.sender == sender) {
                    return partial;
                }
            }
            return null;
        }

        boolean add(PartialMessage partial) {
            if (size == BOUND) {
                return false;
            }
            if (size == list.length) {
                list = Arrays.copyOf(list, 2 * size);
            }
            list[size++] = partial;
            return true;
        }

        @Nullable
        PartialMessage take(int sender) {
            for (int i = 0; i < size; i++) {
                PartialMessage partial = list[i];
                if (partial != null && partial.sender == sender) {
                    list[i] = list[--size];
                    list[size] = null;
                    return partial;
                }
            }
            return null;
        }

        void remove(int sender, TotemMessageReassembler owner) {
            PartialMessage partial = take(sender);
            if (partial != null) {
                owner.recycle(partial);
            }
        }
    }
}
