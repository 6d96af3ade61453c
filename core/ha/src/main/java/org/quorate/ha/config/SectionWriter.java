package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;

/** Writes sections as Proxmox does (spec 75 §2.2), but leaves comments and all that was not understood in place. */
final class SectionWriter {
    private final SectionFormat format;
    private final StringBuilder text = new StringBuilder();

    SectionWriter(SectionFormat format) {
        this.format = format;
    }

    String write(SectionFile file) {
        Set<String> placed = new HashSet<>();
        file.blocks().forEach(block -> block.sections().forEach(section -> placed.add(format.key(section))));
        Map<String, Section> current = new HashMap<>();
        Map<String, List<Section>> newBefore = new HashMap<>();
        List<Section> added = new ArrayList<>();
        for (Section section : file.sections()) {
            String key = format.key(section);
            if (file.isDamaged(key)) {
                continue;
            }
            if (placed.contains(key)) {
                current.put(key, section);
                newBefore.put(key, List.copyOf(added));
                added.clear();
            } else {
                added.add(section);
            }
        }
        for (SectionBlock block : file.blocks()) {
            if (block.isIntact()) {
                String key = format.key(block.sections().getFirst());
                Section section = current.remove(key);
                if (section == null) {
                    appendRemarksOf(block);
                } else {
                    newBefore.getOrDefault(key, List.of()).forEach(each -> append(each, List.of()));
                    text.append(block.remarks());
                    append(section, block.extras());
                }
            } else if (block.condition() == SectionBlock.Condition.TRUNCATED) {
                // It stays last and unterminated, because nothing else shows that later sections were lost.
                added.forEach(each -> append(each, List.of()));
                text.append(block.remarks()).append(block.text());
                return file.finalRemarks().isEmpty()
                        ? text.substring(0, text.length() - 1)
                        : text + "\n" + file.finalRemarks().stripTrailing();
            } else {
                text.append(block.remarks()).append(block.text()).append('\n');
            }
        }
        if (!file.finalRemarks().isEmpty()) {
            text.append(file.finalRemarks().stripTrailing()).append("\n\n");
        }
        added.forEach(each -> append(each, List.of()));
        return text.toString();
    }

    /** Writes only what the file means. A held section gets a line that makes it a held one again when it is read. */
    String writeMeaning(SectionFile file) {
        // Without its unknown key, a rule would pass for one that is understood, and would move services once the file
        // is damaged.
        Set<String> omitted = format == SectionFormat.RULES ? file.withUnknownKeys() : Set.of();
        for (Section section : file.sections()) {
            if (omitted.contains(format.key(section))) {
                continue;
            }
            // A rule with 'disable 0' is off, but that value is never written.
            append(
                    section.get("disable").isPresent() ? section.with("disable", "1") : section,
                    file.isHeld(format.key(section)) ? List.of("\t(held)") : List.of());
        }
        return text.toString();
    }

    /** Nothing says that a comment concerns only the section that is removed. */
    private void appendRemarksOf(SectionBlock removed) {
        text.append(removed.remarks());
        removed.extras().stream()
                .filter(SectionReader::isRemark)
                .forEach(line -> text.append(line).append('\n'));
    }

    private void append(Section section, List<String> extras) {
        text.append(section.type()).append(": ").append(section.id()).append('\n');
        section.get("comment")
                .filter(comment -> !comment.isEmpty())
                .map(comment -> format == SectionFormat.RULES ? PropertyValues.encodeComment(comment) : comment)
                .ifPresent(comment -> appendProperty("comment", comment));
        if (section.flag("disable", false)) {
            text.append("\tdisable\n");
        }
        SortedMap<String, String> rest = new TreeMap<>(section.properties());
        rest.keySet().removeAll(Set.of("comment", "disable"));
        for (String key : SectionFormat.requiredKeys(section.type())) {
            String value = Objects.requireNonNullElse(rest.remove(key), "");
            appendProperty(key, format == SectionFormat.RULES ? PropertyValues.normalize(key, value) : value);
        }
        rest.forEach(this::appendProperty);
        extras.forEach(line -> text.append(line).append('\n'));
        text.append('\n');
    }

    private void appendProperty(String key, String value) {
        if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) {
            throw new HaException("property '" + key + "' contains a line feed");
        }
        text.append('\t').append(key).append(' ').append(value).append('\n');
    }
}
