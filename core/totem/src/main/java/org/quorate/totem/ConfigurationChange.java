package org.quorate.totem;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;

/**
 * A configuration change, which is delivered in order with the messages (spec 20 §5.6).
 *
 * @param kind transitional or regular
 * @param members the node ids, in ascending order
 * @param left the ids of the nodes that left; empty in a regular change
 * @param joined the ids of the nodes that joined; empty in a transitional change
 * @param ringId the id of the new ring, in both kinds
 */
public record ConfigurationChange(Kind kind, int[] members, int[] left, int[] joined, RingId ringId) {
    /** The two kinds of configuration change. */
    public enum Kind {
        TRANSITIONAL,
        REGULAR
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConfigurationChange that
                && kind == that.kind
                && Arrays.equals(members, that.members)
                && Arrays.equals(left, that.left)
                && Arrays.equals(joined, that.joined)
                && ringId.equals(that.ringId);
    }

    @Override
    public int hashCode() {
        return 31 * ringId.hashCode() + Arrays.hashCode(members);
    }

    @Override
    public String toString() {
        return kind + " " + ringId + " members " + Arrays.toString(members) + " left " + Arrays.toString(left)
                + " joined " + Arrays.toString(joined);
    }
}
