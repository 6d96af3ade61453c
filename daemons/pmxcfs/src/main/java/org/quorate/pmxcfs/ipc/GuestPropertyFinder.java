package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.status.JsonText;

/**
 * Finds properties of the form {@code name: value} in guest configurations (spec 60 §7). Its strings have one character
 * per byte.
 */
final class GuestPropertyFinder {
    private final List<String> names;
    private final byte[][] nameBytes;

    /** For each name, the position at which it was first requested. A name that is requested twice is shown twice. */
    private final int[] firstPositions;

    /** Creates a search for these property names, which are shown in the same order. */
    GuestPropertyFinder(List<String> names) {
        this.names = names.stream().map(GuestPropertyFinder::escaped).toList();
        this.nameBytes = names.stream().map(name -> name.getBytes(ISO_8859_1)).toArray(byte[][]::new);
        this.firstPositions = names.stream().mapToInt(names::indexOf).toArray();
    }

    /** Returns a guest's part of an answer, which is empty if its configuration has none of the properties. */
    String describe(long vmid, byte[] configuration) {
        @Nullable String[] values = find(configuration);
        StringJoiner text = new StringJoiner(",", "\"" + vmid + "\":{", "}").setEmptyValue("");
        for (int i = 0; i < firstPositions.length; i++) {
            String value = values[firstPositions[i]];
            if (value != null) {
                text.add("\"" + names.get(i) + "\": \"" + value + "\"");
            }
        }
        return text.toString();
    }

    /** Joins results of {@link #describe}. */
    static byte[] answer(List<String> guests) {
        StringJoiner text = new StringJoiner(",\n", "{\n", "\n}\n");
        for (String guest : guests) {
            if (!guest.isEmpty()) {
                text.add(guest);
            }
        }
        return text.toString().getBytes(ISO_8859_1);
    }

    /**
     * Searches the main section of a file; snapshot sections are ignored. If a name is repeated, the last value wins.
     *
     * @return the value at the first position of each name, or null
     */
    private @Nullable String[] find(byte[] file) {
        @Nullable String[] values = new String[nameBytes.length];
        int start = 0;
        while (start < file.length && file[start] != '[') {
            int colon = start;
            while (colon < file.length && file[colon] != ':' && file[colon] != '\n') {
                colon++;
            }
            int end = colon;
            while (end < file.length && file[end] != '\n') {
                end++;
            }
            int position = colon > start && colon < end - 1 ? positionOf(file, start, colon) : -1;
            if (position >= 0) {
                values[position] = escaped(trimmed(new String(file, colon + 1, end - colon - 1, ISO_8859_1)));
            }
            start = end + 1;
        }
        return values;
    }

    /** Returns the first position at which these bytes were requested as a name, or -1. */
    private int positionOf(byte[] file, int start, int end) {
        for (int i = 0; i < nameBytes.length; i++) {
            byte[] name = nameBytes[i];
            if (name.length == end - start
                    && name[0] == file[start]
                    && Arrays.equals(name, 0, name.length, file, start, end)) {
                return i;
            }
        }
        return -1;
    }

    /** Trims a value. A value that is only white space becomes a single space. */
    private static String trimmed(String value) {
        String trimmed = value.strip();
        return trimmed.isEmpty() ? " " : trimmed;
    }

    private static String escaped(String value) {
        if (JsonText.isPlain(value)) {
            return value;
        }
        return new String(
                JsonText.escaped(SurrogateEscape.decode(value.getBytes(ISO_8859_1)))
                        .getBytes(UTF_8),
                ISO_8859_1);
    }
}
