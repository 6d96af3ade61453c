package org.quorate.config.file;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;

/** Parses the numbers in a configuration file (spec 50 §3.6). */
final class ConfNumberParser {
    private ConfNumberParser() {}

    /** Returns the value, or {@code null} if the text is not a number of this type. */
    static @Nullable CmapValue parse(CmapType type, String text) {
        boolean negative = text.startsWith("-");
        String digits = negative || text.startsWith("+") ? text.substring(1) : text;
        // Every 64-bit number fits in 20 digits, so any more can only be leading zeros.
        if (digits.isEmpty() || digits.length() > 40 || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return null;
        }
        BigInteger number = new BigInteger(negative ? '-' + digits : digits);
        if (type == CmapType.U64) {
            // As with strtoull, a minus sign negates the number modulo 2^64.
            return number.abs().bitLength() > 64 ? null : CmapValue.u64(number.longValue());
        }
        if (number.bitLength() > 62) {
            return null;
        }
        long value = number.longValue();
        return value < minimum(type) || value > maximum(type) ? null : CmapValue.ofInteger(type, value);
    }

    /** Returns the error text for a rejected value. */
    static String refusal(CmapType type, String key, String text) {
        String expected = type == CmapType.U64
                ? "unsigned integer"
                : "integer in range (" + minimum(type) + ".." + maximum(type) + ')';
        return "Value of key \"" + key + "\" is expected to be " + expected + ", but \"" + text + "\" was given";
    }

    private static long minimum(CmapType type) {
        return type == CmapType.I32 ? Integer.MIN_VALUE : 0;
    }

    private static long maximum(CmapType type) {
        return switch (type) {
            case U8 -> 0xFFL;
            case U16 -> 0xFFFFL;
            case I32 -> Integer.MAX_VALUE;
            case U32 -> 0xFFFF_FFFFL;
            default -> throw new IllegalArgumentException("no configuration key is a " + type.word());
        };
    }
}
