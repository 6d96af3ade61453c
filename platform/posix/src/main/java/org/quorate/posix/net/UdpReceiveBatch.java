package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.posix.libc.NativeSocketLayouts.CMSG_DATA;
import static org.quorate.posix.libc.NativeSocketLayouts.INT;
import static org.quorate.posix.libc.NativeSocketLayouts.IOVEC_BYTES;
import static org.quorate.posix.libc.NativeSocketLayouts.IOV_BASE;
import static org.quorate.posix.libc.NativeSocketLayouts.IOV_LEN;
import static org.quorate.posix.libc.NativeSocketLayouts.LONG;
import static org.quorate.posix.libc.NativeSocketLayouts.MMSGHDR_BYTES;
import static org.quorate.posix.libc.NativeSocketLayouts.MMSG_LEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_CONTROL;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_CONTROLLEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_DONTWAIT;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_IOV;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_IOVLEN;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_NAME;
import static org.quorate.posix.libc.NativeSocketLayouts.MSG_NAMELEN;
import static org.quorate.posix.libc.NativeSocketLayouts.SA_PORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.MappedByteBuffer;
import org.quorate.base.IpAddress;
import org.quorate.posix.Errno;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.libc.NativeSocketLayouts;
import org.quorate.posix.libc.PageAllocator;
import org.quorate.posix.memory.NativeBuffers;

/**
 * Receives many datagrams with one system call (recvmmsg). Each slot holds one datagram, or a run of datagrams that the
 * kernel coalesced (UDP_GRO). One batch serves all sockets of its owner. It does not allocate in the steady state, and
 * never touches the memory of slots that were never filled.
 */
public final class UdpReceiveBatch implements AutoCloseable {
    private static final MethodHandle RECVMMSG =
            Libc.function("recvmmsg", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_LONG);

    /** The size of a slot, which fits any datagram and any coalesced run. */
    private static final int SLOT_BYTES = 65536;

    private static final int NAME_BYTES = 32;
    private static final int CONTROL_BYTES = 64;

    private final Arena arena = Arena.ofShared();
    private final ErrnoCapture state = new ErrnoCapture(arena);
    private final DecodedAddressCache sources = new DecodedAddressCache();
    private final byte[] buffer = new byte[SLOT_BYTES];
    private final int slots;
    private final MappedByteBuffer data;
    private final MappedByteBuffer headers;
    private final long headersAddress;
    private final MappedByteBuffer names;
    private final MemorySegment controls;
    private boolean full;

    /**
     * Creates a batch.
     *
     * @param slots the maximum number of runs that one call receives, 1 to 1024; each takes 64 KiB of address space
     */
    public UdpReceiveBatch(int slots) {
        if (slots < 1 || slots > 1024) {
            throw new IllegalArgumentException("the number of slots must be in 1..1024, not " + slots);
        }
        this.slots = slots;
        MemorySegment dataMemory = PageAllocator.allocate(arena, (long) slots * SLOT_BYTES);
        this.data = NativeBuffers.of(dataMemory);
        MemorySegment headersMemory = arena.allocate((long) slots * MMSGHDR_BYTES, 8);
        this.headers = NativeBuffers.of(headersMemory);
        this.headersAddress = headersMemory.address();
        MemorySegment namesMemory = arena.allocate((long) slots * NAME_BYTES, 8);
        this.names = NativeBuffers.of(namesMemory);
        this.controls = arena.allocate((long) slots * CONTROL_BYTES, 8);
        MemorySegment vectors = arena.allocate((long) slots * IOVEC_BYTES, 8);
        for (int slot = 0; slot < slots; slot++) {
            int header = slot * MMSGHDR_BYTES;
            long vector = (long) slot * IOVEC_BYTES;
            vectors.set(LONG, vector + IOV_BASE, dataMemory.address() + (long) slot * SLOT_BYTES);
            vectors.set(LONG, vector + IOV_LEN, SLOT_BYTES);
            headers.putLong(header + MSG_NAME, namesMemory.address() + (long) slot * NAME_BYTES);
            headers.putLong(header + MSG_IOV, vectors.address() + vector);
            headers.putLong(header + MSG_IOVLEN, 1);
            headers.putLong(header + MSG_CONTROL, controls.address() + (long) slot * CONTROL_BYTES);
            rearm(header);
        }
    }

    /** Resets the length fields, which the kernel overwrites with the lengths that it filled in. */
    private void rearm(int header) {
        headers.putInt(header + MSG_NAMELEN, NAME_BYTES);
        headers.putLong(header + MSG_CONTROLLEN, CONTROL_BYTES);
    }

    /**
     * Receives the waiting datagrams, up to the number of slots, without blocking.
     *
     * @return the number of datagrams passed to the handler, 0 if none was waiting, or a negated errno. That is an
     *     asynchronous error that the kernel reports once; the socket's {@link SocketErrorQueue} has the details, and
     *     receiving can continue
     */
    public int receive(UdpSocket socket, DatagramHandler handler) {
        int received;
        try {
            received =
                    (int) RECVMMSG.invokeExact(state.segment(), socket.fd(), headersAddress, slots, MSG_DONTWAIT, 0L);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        full = received == slots;
        if (received < 0) {
            int errno = state.errno();
            return errno == Errno.EAGAIN || errno == Errno.EINTR ? 0 : -errno;
        }
        int datagrams = 0;
        for (int slot = 0; slot < received; slot++) {
            datagrams += deliver(slot, handler);
        }
        return datagrams;
    }

    /** Returns whether the last {@link #receive} filled every slot, so that more datagrams are probably waiting. */
    public boolean wasFull() {
        return full;
    }

    private int deliver(int slot, DatagramHandler handler) {
        int header = slot * MMSGHDR_BYTES;
        int name = slot * NAME_BYTES;
        int length = headers.getInt(header + MMSG_LEN);
        int segment = segmentSize(slot, header);
        rearm(header);
        IpAddress source = sources.read(names, name);
        int port = Short.reverseBytes(names.getShort(name + SA_PORT)) & 0xFFFF;
        data.get(slot * SLOT_BYTES, buffer, 0, length);
        if (segment <= 0 || segment >= length) {
            handler.onDatagram(source, port, buffer, 0, length);
            return 1;
        }
        int datagrams = 0;
        for (int at = 0; at < length; at += segment) {
            handler.onDatagram(source, port, buffer, at, Math.min(segment, length - at));
            datagrams++;
        }
        return datagrams;
    }

    /** Returns the size of the datagrams in a coalesced run, or 0 for a single datagram. */
    private int segmentSize(int slot, int header) {
        long length = headers.getLong(header + MSG_CONTROLLEN);
        if (length == 0) {
            return 0;
        }
        long at = NativeSocketLayouts.findControl(
                controls, (long) slot * CONTROL_BYTES, length, UdpSocket.SOL_UDP, UdpSocket.UDP_GRO);
        return at < 0 ? 0 : controls.get(INT, at + CMSG_DATA);
    }

    @Override
    public void close() {
        arena.close();
    }
}
