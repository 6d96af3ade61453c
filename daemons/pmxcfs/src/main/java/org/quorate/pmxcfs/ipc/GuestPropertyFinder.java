package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.status.JsonText;

/**
 * Finds properties of the form {@code name: value} in guest configurations (spec 60 §7). Its strings have one character
 * per byte.
 */
final class GuestPropertyFinder {
    private final List<String> names;
    private final List<String> guests = new ArrayList<>();

    /** Creates a search for these property names, which are shown in the same order. */
    GuestPropertyFinder(List<String> names) {
        this.names = List.copyOf(names);
    }

    /** Adds the properties found in a guest's configuration, if there are any. */
    void add(long vmid, byte[] configuration) {
        Map<String, String> found = find(new String(configuration, ISO_8859_1));
        List<String> shown = names.stream()
                .filter(found::containsKey)
                .map(name -> "\"%s\": \"%s\"".formatted(escaped(name), found.getOrDefault(name, "")))
                .toList();
        if (!shown.isEmpty()) {
            guests.add("\"%d\":{%s}".formatted(vmid, String.join(",", shown)));
        }
    }

    /**
     * Searches the main section of a file; snapshot sections are ignored. If a name is repeated, the last value wins,
     * but reading stops once there are as many repetitions as requested names. pmxcfs does the same, and clients may
     * depend on it.
     */
    private Map<String, String> find(String text) {
        Map<String, String> found = new HashMap<>();
        int repetitions = 0;
        for (String line : text.split("\n", -1)) {
            if (line.startsWith("[") || repetitions == names.size()) {
                break;
            }
            int colon = line.indexOf(':');
            if (colon > 0 && colon < line.length() - 1 && names.contains(line.substring(0, colon))) {
                String value = escaped(trimmed(line.substring(colon + 1)));
                if (found.put(line.substring(0, colon), value) != null) {
                    repetitions++;
                }
            }
        }
        return found;
    }

    /** Trims a value. A value that is only white space becomes a single space. */
    private static String trimmed(String value) {
        String trimmed = value.strip();
        return trimmed.isEmpty() ? " " : trimmed;
    }

    private static String escaped(String value) {
        return new String(
                JsonText.escaped(SurrogateEscape.decode(value.getBytes(ISO_8859_1)))
                        .getBytes(UTF_8),
                ISO_8859_1);
    }

    byte[] text() {
        return ("{\n" + String.join(",\n", guests) + "\n}\n").getBytes(ISO_8859_1);
    }
}
