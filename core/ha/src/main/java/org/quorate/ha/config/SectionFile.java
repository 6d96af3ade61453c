package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;

/**
 * The sections of a configuration file, in their order. A copy with changes keeps the digest of the file that was read.
 *
 * @param digest the SHA-1 of the file's bytes
 * @param hasIncompleteSection whether a section was skipped for a missing required key; writing the file would lose it
 */
public record SectionFile(SectionFormat format, List<Section> sections, String digest, boolean hasIncompleteSection) {
    public SectionFile {
        sections = List.copyOf(sections);
    }

    /** Returns the section of this service id, or of this name of a rule or group. */
    public Optional<Section> get(String key) {
        return sections.stream()
                .filter(section -> format.key(section).equals(key))
                .findFirst();
    }

    public SectionFile withSections(List<Section> changed) {
        return new SectionFile(format, changed, digest, hasIncompleteSection);
    }

    /** Returns a copy in which the section replaces the one with its key. A new rule comes second, and any other new section last. */
    public SectionFile with(Section section) {
        List<Section> changed = new ArrayList<>(sections);
        Optional<Section> former = get(format.key(section));
        if (former.isPresent()) {
            changed.set(changed.indexOf(former.get()), section);
        } else {
            changed.add(format == SectionFormat.RULES ? Math.min(1, changed.size()) : changed.size(), section);
        }
        return withSections(changed);
    }

    public SectionFile without(String key) {
        return withSections(sections.stream()
                .filter(section -> !format.key(section).equals(key))
                .toList());
    }

    /** Returns the content of the file (spec 75 §2.2). */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (Section section : sections) {
            text.append(section.type()).append(": ").append(section.id()).append('\n');
            section.get("comment")
                    .filter(comment -> !comment.isEmpty())
                    .map(comment -> format == SectionFormat.RULES ? PropertyValues.encodeComment(comment) : comment)
                    .ifPresent(comment -> append(text, "comment", comment));
            if (section.flag("disable", false)) {
                text.append("\tdisable\n");
            }
            SortedMap<String, String> rest = new TreeMap<>(section.properties());
            rest.keySet().removeAll(Set.of("comment", "disable"));
            for (String key : SectionFormat.requiredKeys(section.type())) {
                String value = Objects.requireNonNullElse(rest.remove(key), "");
                append(text, key, format == SectionFormat.RULES ? PropertyValues.normalize(key, value) : value);
            }
            rest.forEach((key, value) -> append(text, key, value));
            text.append('\n');
        }
        return text.toString();
    }

    private static void append(StringBuilder text, String key, String value) {
        if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) {
            throw new HaException("property '" + key + "' contains a line feed");
        }
        text.append('\t').append(key).append(' ').append(value).append('\n');
    }
}
