package org.quorate.management.conf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A section of a file in Proxmox's usual format, such as {@code storage.cfg}: a line {@code TYPE: ID}, and indented lines {@code KEY VALUE}.
 * A key without a value is a flag that is set.
 */
public record SectionConfig(String type, String id, Map<String, String> properties) {
    private static final Pattern HEADER = Pattern.compile("([^\\s:#]+):\\s*(\\S+)\\s*");

    /** Returns the sections of a file. Lines that fit nowhere are skipped, as Proxmox VE skips them. */
    public static List<SectionConfig> parse(String text) {
        List<SectionConfig> sections = new ArrayList<>();
        Map<String, String> current = new TreeMap<>();
        for (String line : text.lines().toList()) {
            Matcher header = HEADER.matcher(line);
            if (header.matches()) {
                current = new TreeMap<>();
                sections.add(new SectionConfig(header.group(1), header.group(2), current));
            } else if (line.matches("\\s+[^\\s#].*")) {
                String[] words = line.strip().split("\\s+", 2);
                current.put(words[0], words.length < 2 ? "1" : words[1]);
            } else if (!line.strip().startsWith("#")) {
                current = new TreeMap<>();
            }
        }
        return sections;
    }

    /** Returns a property, or an empty string. */
    public String text(String key) {
        return properties.getOrDefault(key, "");
    }

    /** Returns whether a flag is set. */
    public boolean isOn(String key) {
        return isTrue(text(key));
    }

    /** Returns whether a value is one of Proxmox's spellings of true. */
    public static boolean isTrue(String value) {
        return value.matches("(?i)1|on|yes|true");
    }

    /** Returns the items of a property that is a list. */
    public List<String> items(String key) {
        return Stream.of(text(key).split("[,;\\s]+"))
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
