package org.quorate.architecture.compatibility;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the few tables and parsers that are not public, so that the product need not export them for a test. */
final class ReflectiveAccess {
    private ReflectiveAccess() {}

    /** Returns the value of a field. The target is null for a static field. */
    static Object field(Class<?> type, @Nullable Object target, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return Objects.requireNonNull(field.get(target), name);
        } catch (ReflectiveOperationException e) {
            throw moved(type, name, e);
        }
    }

    /**
     * Calls the method that has this name and number of arguments. The target is null for a static method.
     *
     * @throws InvocationTargetException if the method throws
     */
    static Object call(Class<?> type, @Nullable Object target, String name, Object... arguments)
            throws InvocationTargetException {
        try {
            Method method = Stream.of(type.getDeclaredMethods())
                    .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new);
            method.setAccessible(true);
            return Objects.requireNonNull(method.invoke(target, arguments), name);
        } catch (NoSuchMethodException | IllegalAccessException e) {
            throw moved(type, name, e);
        }
    }

    private static LinkageError moved(Class<?> type, String member, ReflectiveOperationException cause) {
        return new LinkageError(
                "%s.%s has moved; adapt the compatibility check".formatted(type.getName(), member), cause);
    }
}
