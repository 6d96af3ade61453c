package org.quorate.posix.function;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;

/**
 * Creates and calls C function pointers. The supported types are {@code int}, {@code long}, and {@link MemorySegment}
 * for a pointer. Pointer segments are unbounded, because only the library's documentation says how much memory belongs
 * to them.
 */
public final class FunctionPointers {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final AddressLayout POINTER =
            ADDRESS.withTargetLayout(MemoryLayout.sequenceLayout(Long.MAX_VALUE, JAVA_BYTE));

    private FunctionPointers() {}

    /**
     * Returns a pointer through which a library can call {@code target}. The target must not throw, because that
     * terminates the process.
     *
     * @param arena determines how long the pointer stays valid
     */
    public static MemorySegment to(MethodHandle target, Arena arena) {
        return LINKER.upcallStub(target, descriptor(target.type()), arena);
    }

    /**
     * Returns a handle that calls functions of the given type. It takes the function pointer before the function's
     * arguments.
     */
    public static MethodHandle caller(MethodType type) {
        return LINKER.downcallHandle(descriptor(type));
    }

    private static FunctionDescriptor descriptor(MethodType type) {
        return FunctionDescriptor.of(
                layout(type.returnType()),
                type.parameterList().stream().map(FunctionPointers::layout).toArray(MemoryLayout[]::new));
    }

    private static MemoryLayout layout(Class<?> type) {
        if (type == int.class) {
            return JAVA_INT;
        }
        if (type == long.class) {
            return JAVA_LONG;
        }
        if (type == MemorySegment.class) {
            return POINTER;
        }
        throw new IllegalArgumentException("unsupported type for a C function: " + type);
    }
}
