package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The setting that determines which half of an even split wins (spec 30 §4.4, §4.5).
 *
 * @param list the node ids in order of preference, only for {@link Kind#LIST}
 */
record TieBreaker(Kind kind, List<Integer> list) {
    static final TieBreaker NONE = new TieBreaker(Kind.NONE, List.of());
    static final TieBreaker LOWEST = new TieBreaker(Kind.LOWEST, List.of());
    static final TieBreaker HIGHEST = new TieBreaker(Kind.HIGHEST, List.of());

    /** The maximum length of the list, which is the most nodes that a ring can have. */
    private static final int MAX_LIST = 384;

    /** The kinds of tie breaker, with the numbers of {@code runtime.votequorum.atb_type}. */
    enum Kind {
        NONE(0),
        LOWEST(1),
        HIGHEST(2),
        LIST(3);

        final int number;

        Kind(int number) {
            this.number = number;
        }
    }

    boolean isOn() {
        return kind != Kind.NONE;
    }

    /** Parses the value of auto_tie_breaker_node. Returns {@code null} if it has none of the three forms. */
    static @Nullable TieBreaker parse(String text) {
        if (text.equals("lowest")) {
            return LOWEST;
        }
        if (text.equals("highest")) {
            return HIGHEST;
        }
        List<Integer> list = new ArrayList<>();
        for (String word : text.strip().split("[ \\t]+", -1)) {
            long nodeId = leadingNumber(word);
            if (nodeId <= 0 || list.size() == MAX_LIST) {
                break;
            }
            list.add((int) nodeId);
            if (!word.chars().allMatch(c -> c >= '0' && c <= '9')) {
                break;
            }
        }
        return list.isEmpty() ? null : new TieBreaker(Kind.LIST, List.copyOf(list));
    }

    /** Returns the decimal number with which a word begins, or 0 if there is none or it exceeds 32 bits. */
    private static long leadingNumber(String word) {
        long number = 0;
        for (int i = 0; i < word.length() && word.charAt(i) >= '0' && word.charAt(i) <= '9'; i++) {
            number = number * 10 + (word.charAt(i) - '0');
            if (number > 0xFFFF_FFFFL) {
                return 0;
            }
        }
        return number;
    }
}
