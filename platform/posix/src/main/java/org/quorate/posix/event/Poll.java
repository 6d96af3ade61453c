package org.quorate.posix.event;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.MappedByteBuffer;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.memory.NativeBuffers;

/**
 * Waits for one or two descriptors with poll(2), for waits that do not justify an epoll set. The conditions
 * are the constants of {@link Epoll}.
 */
public final class Poll {
    private static final MethodHandle POLL = Libc.function("poll", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final int ENTRY = 8;
    private static final int EVENTS = 4;
    private static final int RETURNED = 6;
    /** The descriptor is not open. */
    public static final int NVAL = 0x20;

    private static final ThreadLocal<Poll> OF_THREAD = ThreadLocal.withInitial(Poll::new);

    private final ErrnoCapture state;
    private final MappedByteBuffer entries;
    private final long entriesAddress;

    private Poll() {
        Arena arena = Arena.ofAuto();
        MemorySegment memory = arena.allocate(2L * ENTRY, 8);
        this.state = new ErrnoCapture(arena);
        this.entries = NativeBuffers.of(memory);
        this.entriesAddress = memory.address();
    }

    /**
     * Waits for one descriptor.
     *
     * @param millis the timeout; 0 does not wait, and a negative value waits indefinitely
     * @return the conditions that hold, or 0 after the timeout or a signal
     */
    public static int await(int fd, int interest, int millis) throws PosixException {
        return (int) await(fd, interest, -1, 0, millis);
    }

    /**
     * Waits for either of two descriptors.
     *
     * @return the conditions of the first in the low 16 bits, and those of the second in the next 16 bits
     */
    public static long await(int first, int firstInterest, int second, int secondInterest, int millis)
            throws PosixException {
        Poll poll = OF_THREAD.get();
        poll.set(0, first, firstInterest);
        poll.set(ENTRY, second, secondInterest);
        return poll.call(second < 0 ? 1 : 2, millis);
    }

    private long call(long count, int millis) throws PosixException {
        int result;
        try {
            result = (int) POLL.invokeExact(state.segment(), entriesAddress, count, millis);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result < 0 && state.errno() != Errno.EINTR) {
            throw new PosixException("poll", state.errno());
        }
        return result <= 0 ? 0 : returned(0) | (count > 1 ? returned(ENTRY) << 16 : 0);
    }

    private void set(int at, int fd, int interest) {
        entries.putInt(at, fd);
        entries.putShort(at + EVENTS, (short) interest);
    }

    private long returned(int at) {
        return entries.getShort(at + RETURNED) & 0xFFFFL;
    }
}
