package org.quorate.ha.config;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;

/** Parses one section file, and reports what it ignores in Proxmox's words (spec 75 §2.1). */
final class SectionReader {
    private static final Pattern HEADER = Pattern.compile("(\\S+?):\\s*(\\S+)\\s*");
    private static final Pattern PROPERTY = Pattern.compile("\\s++(\\S++)(.*)", Pattern.DOTALL);

    private final SectionFormat format;
    private final Consumer<String> warnings;
    private final Map<String, Section> sections = new LinkedHashMap<>();
    private final SortedMap<String, String> properties = new TreeMap<>();
    private @Nullable Section open;
    private boolean skipping;
    private boolean incomplete;
    private int lineNumber;

    SectionReader(SectionFormat format, Consumer<String> warnings) {
        this.format = format;
        this.warnings = warnings;
    }

    SectionFile read(String text) {
        int lastOfSection = 0;
        for (String line : text.split("\n", -1)) {
            lineNumber++;
            if (line.isBlank()) {
                close(lastOfSection);
            } else if (!line.stripLeading().startsWith("#") && !skipping) {
                lastOfSection = lineNumber;
                if (open == null) {
                    readHeader(line);
                } else {
                    readProperty(open, line);
                }
            }
        }
        close(lastOfSection);
        return new SectionFile(format, List.copyOf(sections.values()), digest(text), incomplete);
    }

    private void readHeader(String line) {
        Matcher header = HEADER.matcher(line);
        if (!header.matches()) {
            warn(lineNumber, " - ignore config line: " + shown(line));
            return;
        }
        Section section = Section.of(header.group(1).toLowerCase(Locale.ROOT), header.group(2));
        Optional<String> refusal = format.types().contains(section.type())
                ? SectionFormat.refuseId(section.type(), section.id())
                : Optional.of((format.hasResources() ? "no such resource type '" : "unsupported type '")
                        + section.type() + "'");
        if (refusal.isPresent()) {
            warn(lineNumber, " (skip section '" + format.key(section) + "'): " + refusal.get());
            skipping = true;
        } else {
            open = section;
        }
    }

    private void readProperty(Section section, String line) {
        String where = " (section '" + format.key(section) + "') - ";
        Matcher property = PROPERTY.matcher(line);
        if (!property.matches()) {
            warn(lineNumber, where + "ignore config line: " + shown(line));
            return;
        }
        String key = property.group(1);
        try {
            if (properties.containsKey(key)) {
                throw new HaException("duplicate attribute");
            }
            if (!SectionFormat.requiredKeys(section.type()).contains(key)
                    && !SectionFormat.optionalKeys(section.type()).contains(key)) {
                throw new HaException("unknown property type");
            }
            String value =
                    PropertyValues.check(section.type(), key, property.group(2).strip());
            boolean encoded = format == SectionFormat.RULES && key.equals("comment");
            properties.put(key, encoded ? PropertyValues.decodeComment(value) : value);
        } catch (HaException refused) {
            warn(lineNumber, where + "unable to parse value of '" + key + "': " + refused.getMessage());
        }
    }

    private void close(int lastLine) {
        if (open != null) {
            Section section = new Section(open.type(), open.id(), properties);
            Optional<String> missing = SectionFormat.requiredKeys(section.type()).stream()
                    .filter(key -> !properties.containsKey(key))
                    .findFirst();
            if (missing.isPresent()) {
                warn(
                        lastLine,
                        " (skip section '" + format.key(section) + "'): missing value for required option '"
                                + missing.get() + "'");
                incomplete = true;
            } else {
                sections.remove(format.key(section));
                sections.put(format.key(section), section);
            }
        }
        open = null;
        skipping = false;
        properties.clear();
    }

    private String shown(String line) {
        return format == SectionFormat.FENCE_DEVICES ? "(not shown, because it may contain a password)" : line;
    }

    private void warn(int line, String rest) {
        warnings.accept("file /etc/pve/" + format.path() + " line " + line + rest);
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(SurrogateEscape.encode(text)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }
}
