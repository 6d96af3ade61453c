package org.quorate.system;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides the cases of a long test among the parts of a line of {@code tests/soak/shards}. */
public final class ShardPart {
    private ShardPart() {}

    /** Returns the cases of this part, or all of them outside of the soak. */
    public static <T> Stream<T> of(Stream<T> cases) {
        List<T> all = cases.toList();
        int parts = Integer.getInteger("quorate.parts", 1);
        return IntStream.iterate(
                        Integer.getInteger("quorate.part", 1) - 1, index -> index < all.size(), index -> index + parts)
                .mapToObj(all::get);
    }
}
