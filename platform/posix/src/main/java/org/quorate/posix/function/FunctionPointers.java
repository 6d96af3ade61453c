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
 * Pointers to functions, as libraries take and give them. Types are {@code int}, {@code long} and {@link MemorySegment} for a pointer,
 * behind which everything can be read: how much belongs to it only the library's documentation says.
 */
public final class FunctionPointers {
    private static final Linker LINKER = Linker.nativeLinker();
    private static final AddressLayout POINTER =
            ADDRESS.withTargetLayout(MemoryLayout.sequenceLayout(Long.MAX_VALUE, JAVA_BYTE));

    private FunctionPointers() {}

    /**
     * A pointer by which a library calls {@code target}, which must not throw: that ends the process.
     *
     * @param arena how long the library may call
     */
    public static MemorySegment to(MethodHandle target, Arena arena) {
        return LINKER.upcallStub(target, descriptor(target.type()), arena);
    }

    /** Calls functions of a type; the pointer comes before their arguments. */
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
        throw new IllegalArgumentException("no type of a C function here: " + type);
    }
}
