package org.quorate.config.file;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;

/**
 * Handles configuration text as bytes. Lengths count bytes and values keep their bytes, whatever the encoding, so
 * strings in this package hold one char per byte. Only text that is shown to people is decoded as UTF-8.
 */
final class ConfByteStrings {
    private ConfByteStrings() {}

    static String of(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }

    static String of(String utf8Text) {
        byte[] bytes = utf8Text.getBytes(StandardCharsets.UTF_8);
        return of(bytes, 0, bytes.length);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    static String display(String text) {
        return new String(bytes(text), StandardCharsets.UTF_8);
    }

    static CmapValue value(String text) {
        byte[] bytes = bytes(text);
        return CmapValue.ofBytes(CmapType.STRING, Arrays.copyOf(bytes, bytes.length + 1));
    }

    static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }

    /** Removes leading spaces and tabs. */
    static String stripLeading(String text) {
        int start = 0;
        while (start < text.length() && isBlank(text.charAt(start))) {
            start++;
        }
        return text.substring(start);
    }

    /** Removes trailing spaces and tabs. */
    static String stripTrailing(String text) {
        int end = text.length();
        while (end > 0 && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end);
    }

    static String strip(String text) {
        return stripTrailing(stripLeading(text));
    }

    /**
     * Cleans up a section or key name: removes leading spaces and tabs, and any mix of trailing spaces, tabs, colons
     * and opening braces.
     */
    static String stripName(String text) {
        int end = text.length();
        while (end > 0
                && (isBlank(text.charAt(end - 1)) || text.charAt(end - 1) == ':' || text.charAt(end - 1) == '{')) {
            end--;
        }
        return stripLeading(text.substring(0, end));
    }
}
