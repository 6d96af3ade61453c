package org.quorate.config.file;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code totem.ip_dscp}, a key of corosync 3.1.10 that gives a traffic class by number or by name (RFC 2474,
 * 2597, 3246).
 */
final class Dscp {
    private static final int MAX = 63;
    private static final Map<String, Integer> NAMES = Map.ofEntries(
            Map.entry("cs0", 0),
            Map.entry("cs1", 8),
            Map.entry("cs2", 16),
            Map.entry("cs3", 24),
            Map.entry("cs4", 32),
            Map.entry("cs5", 40),
            Map.entry("cs6", 48),
            Map.entry("cs7", 56),
            Map.entry("af11", 10),
            Map.entry("af12", 12),
            Map.entry("af13", 14),
            Map.entry("af21", 18),
            Map.entry("af22", 20),
            Map.entry("af23", 22),
            Map.entry("af31", 26),
            Map.entry("af32", 28),
            Map.entry("af33", 30),
            Map.entry("af41", 34),
            Map.entry("af42", 36),
            Map.entry("af43", 38),
            Map.entry("ef", 46));

    private Dscp() {}

    /**
     * Parses a name, or a number from 0 to 63 in decimal, octal (prefix 0) or hexadecimal (prefix 0x). Returns
     * {@code null} for anything else.
     */
    static @Nullable Integer parse(String text) {
        Integer named = NAMES.get(text);
        if (named != null) {
            return named;
        }
        if (text.isEmpty() || !Character.isDigit(text.charAt(0))) {
            return null;
        }
        try {
            int number = Integer.decode(text);
            return number <= MAX ? number : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
