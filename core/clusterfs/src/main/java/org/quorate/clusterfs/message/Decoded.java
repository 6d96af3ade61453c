package org.quorate.clusterfs.message;

import java.util.function.Function;

/** The result of decoding bytes: either a value or the reason to log. */
public sealed interface Decoded<T> {
    record Value<T>(T value) implements Decoded<T> {}

    /**
     * The bytes are invalid.
     *
     * @param reason the text to log, which is that of pmxcfs where pmxcfs has one
     */
    record Malformed<T>(String reason) implements Decoded<T> {}

    static <T> Decoded<T> of(T value) {
        return new Value<>(value);
    }

    static <T> Decoded<T> malformed(String reason) {
        return new Malformed<>(reason);
    }

    /**
     * Returns the value.
     *
     * @throws IllegalArgumentException with the reason, if the bytes were malformed
     */
    default T orThrow() {
        if (this instanceof Value<T> decoded) {
            return decoded.value();
        }
        throw new IllegalArgumentException(((Malformed<T>) this).reason());
    }

    /** Applies a function to the value, if there is one. */
    default <R> Decoded<R> map(Function<T, R> function) {
        return switch (this) {
            case Value<T> decoded -> of(function.apply(decoded.value()));
            case Malformed<T> malformed -> malformed(malformed.reason());
        };
    }
}
