package org.quorate.clusterfs.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two versions of a file's content.
 *
 * @param prefix the number of leading bytes that are kept
 * @param suffix the number of trailing bytes that are kept; it overlaps the prefix in neither version
 * @param middle the new bytes between them; must not be modified afterwards
 */
public record ContentChange(int prefix, int suffix, byte[] middle) {
    private static final int STRIDE = 4096;
    private static final byte[] NOTHING = {};

    /** Computes the difference between two versions. A null {@code before} counts as empty. */
    public static ContentChange between(@Nullable Entry before, Entry after) {
        byte[] old = before == null ? NOTHING : before.data();
        byte[] now = after.data();
        int difference = Arrays.mismatch(old, now);
        int prefix = difference < 0 ? now.length : difference;
        int suffix = commonEnd(old, now, Math.min(old.length, now.length) - prefix);
        return new ContentChange(prefix, suffix, Arrays.copyOfRange(now, prefix, now.length - suffix));
    }

    private static int commonEnd(byte[] old, byte[] now, int most) {
        int common = 0;
        while (common + STRIDE <= most
                && Arrays.equals(
                        old,
                        old.length - common - STRIDE,
                        old.length - common,
                        now,
                        now.length - common - STRIDE,
                        now.length - common)) {
            common += STRIDE;
        }
        while (common < most && old[old.length - common - 1] == now[now.length - common - 1]) {
            common++;
        }
        return common;
    }

    /** Returns whether the difference can be applied to a content of {@code size} bytes. */
    public boolean fits(int size) {
        return prefix >= 0 && suffix >= 0 && prefix <= size && suffix <= size - prefix;
    }

    /** Returns whether it leaves a content of {@code size} bytes unchanged. */
    public boolean isNone(int size) {
        return middle.length == 0 && prefix + suffix == size;
    }

    /**
     * Returns the content after the change.
     *
     * @throws IllegalArgumentException if the old content is too short
     */
    public byte[] applyTo(byte[] old) {
        if (!fits(old.length)) {
            throw new IllegalArgumentException(
                    "cannot keep %d leading and %d trailing bytes of %d".formatted(prefix, suffix, old.length));
        }
        byte[] now = Arrays.copyOf(old, prefix + middle.length + suffix);
        System.arraycopy(middle, 0, now, prefix, middle.length);
        System.arraycopy(old, old.length - suffix, now, prefix + middle.length, suffix);
        return now;
    }
}
