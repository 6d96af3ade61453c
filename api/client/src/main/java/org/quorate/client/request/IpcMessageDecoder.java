package org.quorate.client.request;

import org.jspecify.annotations.Nullable;

/** Decodes a response or an event. */
@FunctionalInterface
public interface IpcMessageDecoder<T> {
    /** Returns {@code null} if the bytes are malformed. */
    @Nullable
    T decode(byte[] buffer, int offset, int length);
}
