package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.posix.PosixException;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * Replaces this process with another program (exec). The program keeps the process ID, the terminal and the streams, so
 * no signals have to be forwarded.
 */
public final class ProcessExec {
    private static final MethodHandle EXECVP = Libc.function("execvp", JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle SIGMASK = Libc.function("pthread_sigmask", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);

    private static final int SIG_SETMASK = 2;
    /** The size of a {@code sigset_t}, in bytes. */
    private static final int SIGNAL_SET_BYTES = 128;

    private ProcessExec() {}

    /**
     * Executes the program. This method never returns normally.
     *
     * @param words the program, which is looked up in {@code PATH}, and its arguments; they are converted to bytes with
     *     {@link SurrogateEscape}
     */
    public static PosixException exec(List<String> words) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment arguments = arena.allocate(ADDRESS, words.size() + 1L);
            for (int i = 0; i < words.size(); i++) {
                arguments.setAtIndex(ADDRESS, i, terminated(arena, words.get(i)));
            }
            arguments.setAtIndex(ADDRESS, words.size(), MemorySegment.NULL);
            // The JVM blocks signals that the new program must receive.
            MemorySegment none = arena.allocate(SIGNAL_SET_BYTES, JAVA_LONG.byteSize());
            MemorySegment before = arena.allocate(SIGNAL_SET_BYTES, JAVA_LONG.byteSize());
            int _ = (int) SIGMASK.invokeExact(state.segment(), SIG_SETMASK, none, before);
            int _ = (int) EXECVP.invokeExact(state.segment(), arguments.getAtIndex(ADDRESS, 0), arguments);
            int error = state.errno();
            int _ = (int) SIGMASK.invokeExact(state.segment(), SIG_SETMASK, before, MemorySegment.NULL);
            throw new PosixException("run " + words.getFirst(), error);
        } catch (PosixException failed) {
            throw failed;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    private static MemorySegment terminated(Arena arena, String word) {
        byte[] bytes = SurrogateEscape.encode(word);
        MemorySegment text = arena.allocate(bytes.length + 1L);
        MemorySegment.copy(bytes, 0, text, JAVA_BYTE, 0, bytes.length);
        return text;
    }
}
