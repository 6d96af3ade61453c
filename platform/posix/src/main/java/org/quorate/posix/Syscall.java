package org.quorate.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * A call of a C function whose result is negative if it fails. It allocates, so calls on a hot path invoke their
 * handles directly.
 */
@FunctionalInterface
public interface Syscall {
    /**
     * Invokes a handle from {@link Libc#function}.
     *
     * @param state the handle's first argument
     * @param arena memory for the other arguments, which is freed after the call
     */
    int invoke(MemorySegment state, Arena arena) throws Throwable;

    /** Makes the call and returns its result, whatever that is. */
    static int result(Syscall call) {
        try (Arena arena = Arena.ofConfined()) {
            return call.invoke(ErrnoCapture.ofThread().segment(), arena);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Makes the call, and returns 0 or the error number. */
    static int errno(Syscall call) {
        return result(call) < 0 ? ErrnoCapture.ofThread().errno() : 0;
    }

    /**
     * Makes the call and returns its result, unless it fails.
     *
     * @param what the call and its target, for the message of the exception
     */
    static int check(String what, Syscall call) throws PosixException {
        int result = result(call);
        if (result < 0) {
            throw new PosixException(what, ErrnoCapture.ofThread().errno());
        }
        return result;
    }
}
