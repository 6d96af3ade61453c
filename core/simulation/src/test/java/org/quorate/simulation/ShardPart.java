package org.quorate.simulation;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides the cases of a long test among the parts of a line of {@code tests/soak/shards}. */
public final class ShardPart {
    /** The number of parts, which is 1 outside of the soak. */
    static final int PARTS = Integer.getInteger("quorate.parts", 1);

    private ShardPart() {}

    /** Returns the cases of this part, or all of them outside of the soak. */
    public static <T> Stream<T> of(Stream<T> cases) {
        List<T> all = cases.toList();
        return IntStream.iterate(
                        Integer.getInteger("quorate.part", 1) - 1, index -> index < all.size(), index -> index + PARTS)
                .mapToObj(all::get);
    }
}
