package org.quorate.posix.libc;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;

/**
 * Links functions of the C library. Each class keeps the handles it needs in static final fields, so that the compiler
 * can inline the calls.
 *
 * <p>{@link Linker.Option#critical} is used only for calls that finish in nanoseconds. It saves about 10 ns of thread
 * state transition, but delays every safepoint for the duration of the call, which is too costly for a batch of
 * datagrams.
 *
 * <p>Calls that are made for each message pass pointers as {@code long}, because C1 spends several virtual calls on each
 * segment argument. Such memory is global or shares the arena of the {@link ErrnoCapture}, which the call keeps open.
 */
public final class Libc {
    static {
        String architecture = System.getProperty("os.arch");
        if (!List.of("amd64", "aarch64").contains(architecture)) {
            throw new UnsupportedOperationException(
                    "Quorate runs only on amd64 and arm64, whose system calls it knows, and not on " + architecture);
        }
    }

    private static final Linker LINKER = Linker.nativeLinker();
    private static final SymbolLookup SYMBOLS = LINKER.defaultLookup();
    private static final Linker.Option CAPTURE_ERRNO = Linker.Option.captureCallState("errno");

    private Libc() {}

    /**
     * Links a function. Its handle takes the {@link ErrnoCapture} segment as the first argument and stores errno there.
     */
    public static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        return LINKER.downcallHandle(symbol(name), FunctionDescriptor.of(result, arguments), CAPTURE_ERRNO);
    }

    /**
     * Links a variadic function like {@link #function}. The variable arguments start at index {@code firstVariadic}.
     */
    public static MethodHandle variadic(
            String name, int firstVariadic, MemoryLayout result, MemoryLayout... arguments) {
        return LINKER.downcallHandle(
                symbol(name),
                FunctionDescriptor.of(result, arguments),
                CAPTURE_ERRNO,
                Linker.Option.firstVariadicArg(firstVariadic));
    }

    /** Links a function like {@link #function}, or returns an empty result if this C library lacks it. */
    public static Optional<MethodHandle> optional(String name, MemoryLayout result, MemoryLayout... arguments) {
        return SYMBOLS.find(name)
                .map(address ->
                        LINKER.downcallHandle(address, FunctionDescriptor.of(result, arguments), CAPTURE_ERRNO));
    }

    /** Links a function that never blocks and finishes in nanoseconds, as a critical call that captures errno. */
    public static MethodHandle quick(String name, MemoryLayout result, MemoryLayout... arguments) {
        return LINKER.downcallHandle(
                symbol(name), FunctionDescriptor.of(result, arguments), CAPTURE_ERRNO, Linker.Option.critical(false));
    }

    /**
     * Links a function like {@link #quick}, and allows it to access Java arrays in place. It must neither block nor
     * keep the address.
     */
    public static MethodHandle quickOnArrays(String name, FunctionDescriptor descriptor) {
        return LINKER.downcallHandle(symbol(name), descriptor, CAPTURE_ERRNO, Linker.Option.critical(true));
    }

    /**
     * Links a function that has no result. Its handle does not capture errno and takes no {@link ErrnoCapture} argument.
     */
    public static MethodHandle procedure(String name, MemoryLayout... arguments) {
        return LINKER.downcallHandle(symbol(name), FunctionDescriptor.ofVoid(arguments));
    }

    /**
     * Wraps what a handle threw, which is always a bug in this code and never an error of the C function.
     *
     * @throws InternalError if that is what was thrown; it is the delayed report of an access to a truncated mapping
     *     before the call
     */
    public static AssertionError unexpected(Throwable thrown) {
        if (thrown instanceof InternalError fault) {
            throw fault;
        }
        return new AssertionError("the JVM failed to call a C function", thrown);
    }

    private static MemorySegment symbol(String name) {
        return SYMBOLS.find(name)
                .orElseThrow(() -> new UnsupportedOperationException("the C library has no " + name + "()"));
    }
}
