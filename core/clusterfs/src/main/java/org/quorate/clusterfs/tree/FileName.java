package org.quorate.clusterfs.tree;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;

/**
 * A name in a directory. It consists of bytes that are UTF-8 by convention only (spec 60 §2.2), and is ordered by those
 * bytes.
 *
 * <p>It is stored as a string with one character per byte, which gives the required equality and order.
 */
public final class FileName implements Comparable<FileName> {
    /** The root's name. */
    static final FileName EMPTY = new FileName("");

    private final String raw;

    private FileName(String raw) {
        this.raw = raw;
    }

    static FileName ofRaw(String raw) {
        return raw.isEmpty() ? EMPTY : new FileName(raw);
    }

    /** Returns the name whose bytes are the {@link SurrogateEscape} encoding of {@code name}. */
    public static FileName of(String name) {
        return of(SurrogateEscape.encode(name));
    }

    public static FileName of(byte[] bytes) {
        return ofRaw(new String(bytes, ISO_8859_1));
    }

    public byte[] bytes() {
        return raw.getBytes(ISO_8859_1);
    }

    /** Returns the name with one character per byte. */
    String raw() {
        return raw;
    }

    public int length() {
        return raw.length();
    }

    public boolean isEmpty() {
        return raw.isEmpty();
    }

    /** Returns whether an entry may have this name: it must not be empty, {@code .} or {@code ..}. */
    boolean isPermitted() {
        return !raw.isEmpty() && !raw.equals(".") && !raw.equals("..");
    }

    @Override
    public int compareTo(FileName other) {
        return raw.compareTo(other.raw);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileName name && raw.equals(name.raw);
    }

    @Override
    public int hashCode() {
        return raw.hashCode();
    }

    /** Decodes the name with {@link SurrogateEscape}, so that {@link #of(String)} restores it. */
    @Override
    public String toString() {
        return SurrogateEscape.decode(bytes());
    }
}
