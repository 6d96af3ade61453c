package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.posix.libc.NativeSocketLayouts.CMSG_DATA;
import static org.quorate.posix.libc.NativeSocketLayouts.CMSG_LEN;
import static org.quorate.posix.libc.NativeSocketLayouts.CMSG_LEVEL;
import static org.quorate.posix.libc.NativeSocketLayouts.CMSG_TYPE;
import static org.quorate.posix.libc.NativeSocketLayouts.IOVEC_BYTES;
import static org.quorate.posix.libc.NativeSocketLayouts.IOV_BASE;
import static org.quorate.posix.libc.NativeSocketLayouts.IOV_LEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MMSGHDR_BYTES;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_CONTROL;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_CONTROLLEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_DONTWAIT;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_IOV;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_IOVLEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_NAME;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_NAMELEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_NOSIGNAL;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.MappedByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.Errno;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.libc.PageAllocator;
import org.quorate.posix.memory.NativeBuffers;

/**
 * Collects datagrams for one socket and sends them with as few system calls as possible. A run of equally sized
 * datagrams to one destination becomes one message with UDP_SEGMENT, and all messages go out in one sendmmsg. The
 * datagrams and their order on the wire are the same as if they were sent one by one. It does not allocate.
 *
 * <p>An <em>entry</em> is one call of {@link #add}. A <em>message</em> is one element of sendmmsg, and holds one or
 * more whole datagrams of one or more consecutive entries. The bytes of all entries are stored contiguously in one
 * buffer.
 */
public final class UdpSendBatch implements AutoCloseable {
    /** The result of {@link #add} if the entry does not fit until the batch is flushed. */
    public static final int FULL = -1;
    /** The maximum UDP payload over IPv4, which is also the maximum size of a segmented message. */
    public static final int MAX_PAYLOAD_BYTES = 65507;
    /** The number of segments (UDP_MAX_SEGMENTS) that every kernel with UDP_SEGMENT supports. */
    public static final int MAX_SEGMENTS = 64;

    private static final MethodHandle SENDMMSG =
            Libc.function("sendmmsg", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT);
    private static final MethodHandle SENDTO =
            Libc.function("sendto", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT);

    private static final int FLAGS = MSG_DONTWAIT | MSG_NOSIGNAL;
    private static final int NAME_BYTES = 32;
    private static final int CONTROL_BYTES = 24;
    private static final int SEGMENT_CMSG_BYTES = CMSG_DATA + 2;

    /**
     * The number of attempts per datagram. With the error queue enabled, a send may fail with an error that an earlier
     * datagram to another destination caused (an ICMP reply). Reporting clears the error, so it belongs to this
     * datagram only if it recurs.
     */
    private static final int ATTEMPTS = 3;

    /** The number of flushes in a row that may end at a full interface queue without having sent anything. */
    public static final int MAX_FRUITLESS_FLUSHES = 50;

    private final Arena arena = Arena.ofShared();
    private final ErrnoCapture state = new ErrnoCapture(arena);
    private final UdpSocket socket;

    private final MappedByteBuffer data;
    private final long dataAddress;
    private final int capacityBytes;
    private int dataEnd;

    private final int maxEntries;
    private final @Nullable UdpAddress[] entryDestination;
    private final int[] entryEnd;
    private int entries;

    private final int maxMessages;
    private final MappedByteBuffer headers;
    private final long headersAddress;
    private final MappedByteBuffer vectors;
    private final long vectorsAddress;
    private final MappedByteBuffer names;
    private final long namesAddress;
    private final MappedByteBuffer controls;
    private final long controlsAddress;
    /** The destination whose address is stored in each message's name field, where it is left for reuse. */
    private final @Nullable UdpAddress[] messageDestination;

    private final int[] messageStart;
    private final int[] messageLength;
    private final int[] messageSegment;
    private final int[] messageFirstEntry;
    private int messages;
    /** The index of the first message that has not been sent. */
    private int head;

    private int fruitlessFlushes;

    /**
     * The destinations whose interface has stopped sending. Their datagrams do not wait for it, because they would hold
     * up those for other interfaces, as in a routed mesh.
     */
    private final Set<@Nullable UdpAddress> stuckDestinations = new HashSet<>();

    /**
     * Creates a batch.
     *
     * @param capacityBytes the number of bytes that can be queued, at least {@link #MAX_PAYLOAD_BYTES}
     * @param maxMessages the number of messages and of entries that can be queued, 1 or more
     */
    public UdpSendBatch(UdpSocket socket, int capacityBytes, int maxMessages) {
        if (capacityBytes < MAX_PAYLOAD_BYTES || maxMessages < 1) {
            throw new IllegalArgumentException(
                    "the send batch is too small: " + capacityBytes + " bytes, " + maxMessages + " messages");
        }
        this.socket = socket;
        this.capacityBytes = capacityBytes;
        this.maxMessages = maxMessages;
        this.maxEntries = maxMessages;
        MemorySegment dataMemory = PageAllocator.allocate(arena, capacityBytes);
        this.data = NativeBuffers.of(dataMemory);
        this.dataAddress = dataMemory.address();
        MemorySegment headersMemory = PageAllocator.allocate(arena, (long) maxMessages * MMSGHDR_BYTES);
        this.headers = NativeBuffers.of(headersMemory);
        this.headersAddress = headersMemory.address();
        MemorySegment vectorsMemory = PageAllocator.allocate(arena, (long) maxMessages * IOVEC_BYTES);
        this.vectors = NativeBuffers.of(vectorsMemory);
        this.vectorsAddress = vectorsMemory.address();
        MemorySegment namesMemory = PageAllocator.allocate(arena, (long) maxMessages * NAME_BYTES);
        this.names = NativeBuffers.of(namesMemory);
        this.namesAddress = namesMemory.address();
        MemorySegment controlsMemory = PageAllocator.allocate(arena, (long) maxMessages * CONTROL_BYTES);
        this.controls = NativeBuffers.of(controlsMemory);
        this.controlsAddress = controlsMemory.address();
        this.entryDestination = new UdpAddress[maxEntries];
        this.entryEnd = new int[maxEntries];
        this.messageDestination = new UdpAddress[maxMessages];
        this.messageStart = new int[maxMessages];
        this.messageLength = new int[maxMessages];
        this.messageSegment = new int[maxMessages];
        this.messageFirstEntry = new int[maxMessages];
    }

    /**
     * Adds {@code length} bytes as one or more datagrams of {@code segmentSize} bytes, of which the last may be
     * shorter. The bytes are copied.
     *
     * @param destination an address of the socket's family; reusing the object makes the comparison fast
     * @param segmentSize 1 or more; at least {@code length} for a single datagram
     * @return the entry's index, counted from the last time that the batch was empty, or {@link #FULL}, in which case
     *     the caller must flush and add again
     * @throws IllegalArgumentException if the entry would not even fit into an empty batch
     */
    public int add(UdpAddress destination, byte[] buffer, int offset, int length, int segmentSize) {
        if (segmentSize < 1) {
            throw new IllegalArgumentException("invalid segment size " + segmentSize);
        }
        int segment = Math.min(segmentSize, length);
        int perMessage = bytesPerMessage(segment);
        int needed = length == 0 ? 1 : Math.ceilDiv(length, perMessage);
        if (length > capacityBytes || needed > maxMessages) {
            throw new IllegalArgumentException(
                    length + " bytes in segments of " + segmentSize + " exceed the capacity of the batch");
        }
        if (entries == maxEntries || messages + needed > maxMessages || length > capacityBytes - dataEnd) {
            return FULL;
        }
        data.put(dataEnd, buffer, offset, length);
        int entry = entries++;
        int rest = length;
        do {
            int room = roomInLastMessage(destination, segment, rest);
            int taken = Math.min(rest, room > 0 ? room : perMessage);
            if (room > 0) {
                extendLastMessage(taken);
            } else {
                startMessage(destination, entry, taken, segment);
            }
            dataEnd += taken;
            rest -= taken;
        } while (rest > 0);
        entryDestination[entry] = destination;
        entryEnd[entry] = dataEnd;
        return entry;
    }

    /**
     * Returns the maximum size of a message. It is a whole number of segments, and a single segment may be larger than
     * anything that can be sent.
     */
    private int bytesPerMessage(int segment) {
        if (segment == 0 || !socket.segmentationOffload()) {
            return segment;
        }
        return Math.max(segment, segment * Math.min(MAX_SEGMENTS, MAX_PAYLOAD_BYTES / segment));
    }

    /** Returns how many more bytes may be appended to the last message: 0, or a whole number of its segments. */
    private int roomInLastMessage(UdpAddress destination, int segment, int rest) {
        int last = messages - 1;
        if (last < head || !destination.equals(messageDestination[last]) || !socket.segmentationOffload()) {
            return 0;
        }
        int size = messageSegment[last];
        int length = messageLength[last];
        boolean fits = segment == size || (rest <= segment && segment < size);
        if (segment == 0 || !fits || length % size != 0) {
            return 0;
        }
        return Math.max(0, Math.min(MAX_SEGMENTS, MAX_PAYLOAD_BYTES / size) * size - length);
    }

    private void startMessage(UdpAddress destination, int entry, int length, int segment) {
        int message = messages++;
        int name = message * NAME_BYTES;
        int header = message * MMSGHDR_BYTES;
        int vector = message * IOVEC_BYTES;
        if (!destination.equals(messageDestination[message])) {
            messageDestination[message] = destination;
            destination.copySockaddrTo(names, name);
            headers.putLong(header + MSG_NAME, namesAddress + name);
            headers.putInt(header + MSG_NAMELEN, destination.sockaddrLength());
            headers.putLong(header + MSG_IOV, vectorsAddress + vector);
            headers.putLong(header + MSG_IOVLEN, 1);
        }
        messageFirstEntry[message] = entry;
        messageSegment[message] = segment;
        place(message, dataEnd, length);
    }

    private void extendLastMessage(int moreBytes) {
        int last = messages - 1;
        place(last, messageStart[last], messageLength[last] + moreBytes);
    }

    /** Sets the bytes that a message holds and, if it has more than one datagram, its UDP_SEGMENT size. */
    private void place(int message, int start, int length) {
        messageStart[message] = start;
        messageLength[message] = length;
        int header = message * MMSGHDR_BYTES;
        int vector = message * IOVEC_BYTES;
        vectors.putLong(vector + IOV_BASE, dataAddress + start);
        vectors.putLong(vector + IOV_LEN, length);
        if (length <= messageSegment[message]) {
            headers.putLong(header + MSG_CONTROLLEN, 0);
            return;
        }
        int control = message * CONTROL_BYTES;
        controls.putLong(control + CMSG_LEN, SEGMENT_CMSG_BYTES);
        controls.putInt(control + CMSG_LEVEL, UdpSocket.SOL_UDP);
        controls.putInt(control + CMSG_TYPE, UdpSocket.UDP_SEGMENT);
        controls.putShort(control + CMSG_DATA, (short) messageSegment[message]);
        headers.putLong(header + MSG_CONTROL, controlsAddress + control);
        headers.putLong(header + MSG_CONTROLLEN, CONTROL_BYTES);
    }

    public boolean isEmpty() {
        return head == messages;
    }

    /**
     * Sends the queued datagrams in order.
     *
     * @return 0 if the batch is empty again; otherwise EAGAIN (wait until the socket is writable), or ENOBUFS or ENOMEM
     *     (retry after a pause, because the socket stays writable). The unsent datagrams then stay queued in order, and
     *     more may be added. After {@link #MAX_FRUITLESS_FLUSHES}, the latter two errors drop the entry like any other,
     *     until a datagram for its destination is accepted again
     */
    public int flush(SendErrorHandler errors) {
        int attempt = 1;
        while (head < messages) {
            int sent = sendMessages();
            if (sent > 0) {
                noteProgress(sent);
                head += sent;
                attempt = 1;
                continue;
            }
            int errno = state.errno();
            if (isWorthWaiting(errno)) {
                return errno;
            }
            if (errno == Errno.EINTR || attempt++ < ATTEMPTS) {
                continue;
            }
            attempt = 1;
            if (messageLength[head] > messageSegment[head]) {
                int blocked = sendSingly(errno, errors);
                if (blocked != 0) {
                    return blocked;
                }
            } else {
                drop(messageFirstEntry[head], errno, errors);
            }
        }
        head = 0;
        messages = 0;
        entries = 0;
        dataEnd = 0;
        fruitlessFlushes = 0;
        return 0;
    }

    private int sendMessages() {
        long from = (long) head * MMSGHDR_BYTES;
        try {
            return (int)
                    SENDMMSG.invokeExact(state.segment(), socket.fd(), headersAddress + from, messages - head, FLAGS);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /**
     * Sends the datagrams of the first message one by one, because the kernel refused them as a whole: either one of
     * them is too large, or the device cannot segment.
     *
     * @return 0, or the transient error that stopped the sending, in which case the message is reduced to the unsent
     *     part
     */
    private int sendSingly(int segmentedErrno, SendErrorHandler errors) {
        int message = head;
        int segment = messageSegment[message];
        int attempt = 1;
        while (head == message && messageLength[message] > 0) {
            int start = messageStart[message];
            int length = Math.min(segment, messageLength[message]);
            if (sendOne(message, start, length) >= 0) {
                noteProgress(1);
                attempt = 1;
                if (isRefusalOfSegmentation(segmentedErrno)) {
                    socket.giveUpSegmentationOffload();
                }
                place(message, start + length, messageLength[message] - length);
                continue;
            }
            int errno = state.errno();
            if (isWorthWaiting(errno)) {
                return errno;
            }
            if (errno != Errno.EINTR && attempt++ >= ATTEMPTS) {
                attempt = 1;
                drop(entryAt(message, start), errno, errors);
            }
        }
        if (head == message) {
            head++;
        }
        return 0;
    }

    private long sendOne(int message, int start, int length) {
        try {
            return (long) SENDTO.invokeExact(
                    state.segment(),
                    socket.fd(),
                    dataAddress + start,
                    (long) length,
                    FLAGS,
                    namesAddress + (long) message * NAME_BYTES,
                    headers.getInt(message * MMSGHDR_BYTES + MSG_NAMELEN));
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    private int entryAt(int message, int position) {
        int entry = messageFirstEntry[message];
        while (entryEnd[entry] <= position) {
            entry++;
        }
        return entry;
    }

    /** Reports a failed entry and discards its remaining bytes, in this message and the following ones. */
    private void drop(int entry, int errno, SendErrorHandler errors) {
        int end = entryEnd[entry];
        do {
            int messageEnd = messageStart[head] + messageLength[head];
            if (messageEnd > end) {
                int rest = messageEnd - end;
                messageFirstEntry[head] = entry + 1;
                place(head, end, rest);
                break;
            }
            head++;
        } while (head < messages && messageStart[head] < end);
        UdpAddress destination = entryDestination[entry];
        if (destination != null) {
            errors.onSendError(entry, destination, errno);
        }
    }

    private void noteProgress(int sentMessages) {
        fruitlessFlushes = 0;
        for (int i = 0; i < sentMessages && !stuckDestinations.isEmpty(); i++) {
            stuckDestinations.remove(messageDestination[head + i]);
        }
    }

    private boolean isWorthWaiting(int errno) {
        if (errno != Errno.ENOBUFS && errno != Errno.ENOMEM) {
            return errno == Errno.EAGAIN;
        }
        UdpAddress destination = messageDestination[head];
        if (!stuckDestinations.contains(destination) && ++fruitlessFlushes <= MAX_FRUITLESS_FLUSHES) {
            return true;
        }
        stuckDestinations.add(destination);
        return false;
    }

    /**
     * Returns whether the error means that the kernel refuses to segment. If fragmentation is forbidden, EMSGSIZE may
     * refer to an earlier datagram. If it is allowed, EMSGSIZE means that the segments are larger than a packet: each
     * would be fragmented if sent alone, but the kernel does not both segment and fragment.
     */
    private boolean isRefusalOfSegmentation(int errno) {
        return (errno == Errno.EMSGSIZE && socket.isFragmenting())
                || errno == Errno.EINVAL
                || errno == Errno.EIO
                || errno == Errno.EOPNOTSUPP
                || errno == Errno.ENOPROTOOPT;
    }

    @Override
    public void close() {
        arena.close();
    }
}
