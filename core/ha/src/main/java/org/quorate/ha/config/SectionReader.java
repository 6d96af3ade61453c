package org.quorate.ha.config;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.base.SpellingSuggestions;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.config.SectionBlock.Condition;

/** Splits one section file into blocks, and reports what it cannot read in Proxmox's words (spec 75 §2.1). */
final class SectionReader {
    /** Also matches a header that is indented or followed by a note, so that the damage can be attributed to its section. */
    private static final Pattern HEADER = Pattern.compile("(\\h*+)([^\\s:]++):\\s*+([^\\s#]++)(.*)", Pattern.DOTALL);

    private static final Pattern PROPERTY = Pattern.compile("\\s++(\\S++)(.*)", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9_-]{0,63}");

    /** The parameters of an agent, a URL and a command can have a password. */
    private static final Pattern MAY_BE_SECRET = Pattern.compile("(=|://|exec:|\\bcheck:?\\s).+", Pattern.DOTALL);

    private static final List<String> RESOURCE_KEYS =
            Stream.of(ResourceOption.values()).map(ResourceOption::key).toList();

    /** What lies between the last line of a block and the present one. */
    private enum Gap {
        NONE,
        WHITE_SPACE,
        EMPTY_LINE
    }

    private static final class OpenBlock {
        final StringBuilder text = new StringBuilder();
        final List<String> extras = new ArrayList<>();
        final List<Section> sections = new ArrayList<>();
        String remarks = "";
        Condition condition = Condition.INTACT;
        boolean hasValidHeader;
        int reportedLine;
        int lastLine;
    }

    private final SectionFormat format;
    private final Consumer<String> warnings;
    private final List<SectionBlock> blocks = new ArrayList<>();
    private final List<String> between = new ArrayList<>();
    private OpenBlock open = new OpenBlock();
    private Gap gap = Gap.EMPTY_LINE;
    private int lineNumber;

    SectionReader(SectionFormat format, Consumer<String> warnings) {
        this.format = format;
        this.warnings = warnings;
    }

    /** Returns the lines of a file that any editor may have saved, without a byte order mark and carriage returns at their ends. */
    static List<String> lines(String text) {
        return List.of(
                text.substring(text.startsWith("\uFEFF") ? 1 : 0).split(text.contains("\n") ? "\r?\n" : "\r", -1));
    }

    SectionFile read(String text) {
        for (String line : lines(text)) {
            lineNumber++;
            readLine(line);
        }
        close(!text.endsWith("\n"));
        markDuplicates();
        return SectionFile.of(format, blocks, takeRemarks(), digest(text));
    }

    private void readLine(String line) {
        if (line.isBlank()) {
            gap = line.isEmpty() || gap == Gap.EMPTY_LINE ? Gap.EMPTY_LINE : Gap.WHITE_SPACE;
            between.add(line);
        } else if (isRemark(line) && gap != Gap.NONE) {
            between.add(line);
        } else if (isRemark(line)) {
            append(line);
        } else {
            if (open.text.isEmpty() || beginsBlock(line)) {
                close(false);
                open.remarks = takeRemarks();
                open.reportedLine = lineNumber;
                readHeader(line);
            } else {
                between.forEach(this::append);
                between.clear();
                readBody(line);
            }
            append(line);
            open.lastLine = lineNumber;
            gap = Gap.NONE;
        }
    }

    static boolean isRemark(String line) {
        return line.stripLeading().startsWith("#");
    }

    private void append(String line) {
        open.text.append(line).append('\n');
        if (isRemark(line)) {
            open.extras.add(line);
        }
    }

    private String takeRemarks() {
        StringBuilder remarks = new StringBuilder();
        between.stream()
                .dropWhile(String::isBlank)
                .forEach(line -> remarks.append(line.stripTrailing()).append('\n'));
        between.clear();
        return remarks.toString();
    }

    /**
     * A line that may be a property stays with the section above it, because that may be incomplete without it. Below a header that is
     * commented out, it belongs to that header instead.
     */
    private boolean beginsBlock(String line) {
        if (gap == Gap.NONE) {
            return false;
        }
        boolean lacksColon = format.types().stream().anyMatch(type -> line.startsWith(type + ' '));
        return hasKnownType(line)
                || lacksColon
                || between.stream().anyMatch(remark -> hasKnownType(remark.replaceFirst("^[\\s#]++", "")))
                || (!Character.isWhitespace(line.charAt(0))
                        && header(line).filter(header -> !mayBeProperty(header)).isPresent());
    }

    private boolean hasKnownType(String line) {
        return header(line)
                .filter(header -> format.types().contains(header.type()))
                .isPresent();
    }

    /** Tells {@code state: stopped} from a header with a mistyped or unknown type. */
    private boolean mayBeProperty(Section header) {
        return resembles(header.type(), keys())
                && format.types().stream().noneMatch(type -> SpellingSuggestions.distance(header.type(), type) <= 1);
    }

    private List<String> keys() {
        return format.types().stream()
                .flatMap(type -> SectionFormat.keys(type).stream())
                .toList();
    }

    /** A word for a state counts too, because a mistyped request to stop a service must not be skipped. */
    private static boolean resembles(String word, List<String> keys) {
        return word.matches("state.*|(start|stop|enable|disable|ignore)(p?e?d)?")
                || (WORD.matcher(word).matches() && SpellingSuggestions.nearest(word, keys) != null);
    }

    private Optional<Section> header(String line) {
        Matcher header = HEADER.matcher(line);
        // Messages quote the id, which in a line such as 'pasword: TEXT' is a secret.
        return header.matches()
                        && (format != SectionFormat.FENCE_DEVICES
                                || format.types().contains(header.group(2).toLowerCase(Locale.ROOT)))
                ? Optional.of(Section.of(header.group(2).toLowerCase(Locale.ROOT), header.group(3)))
                : Optional.empty();
    }

    private void readHeader(String line) {
        header(line).ifPresent(open.sections::add);
        Optional<String> refusal = open.sections.stream().findFirst().flatMap(format::refuseHeader);
        open.hasValidHeader = !open.sections.isEmpty() && refusal.isEmpty();
        Matcher header = HEADER.matcher(line);
        if (open.sections.isEmpty()
                || !header.matches()
                || !header.group(1).isEmpty()
                || !header.group(4).isBlank()) {
            fault(Condition.GARBLED, lineNumber, ignored(line));
        } else if (refusal.isPresent()) {
            // With an unknown type, the id still says which section is meant.
            Section section = open.sections.getFirst();
            boolean hasBadId = format.types().contains(section.type()) || mayBeProperty(section);
            fault(hasBadId ? Condition.GARBLED : Condition.DAMAGED, lineNumber, skipped(key(), refusal.get()));
        }
    }

    private String key() {
        return format.key(open.sections.getLast());
    }

    private void readBody(String line) {
        Matcher property = PROPERTY.matcher(line);
        Optional<Section> header =
                header(line).filter(section -> format.refuseHeader(section).isEmpty());
        if (gap == Gap.EMPTY_LINE) {
            fault(Condition.GARBLED, lineNumber, ignored(line));
            open.hasValidHeader = false;
        } else if (header.isPresent() || !property.matches()) {
            fault(
                    Condition.GARBLED,
                    lineNumber,
                    (open.hasValidHeader ? " (section '" + key() + "')" : "") + ignored(line));
            header.ifPresent(open.sections::add);
        } else if (open.hasValidHeader) {
            readProperty(line, property.group(1), property.group(2).strip());
        }
    }

    private void readProperty(String line, String key, String text) {
        Section section = open.sections.getLast();
        boolean isKnown = SectionFormat.hasKey(section.type(), key);
        try {
            HaException.require(!section.properties().containsKey(key), "duplicate attribute");
            HaException.require(isKnown, "unknown property type");
            HaException.require(text.indexOf('\r') < 0, "property contains a line feed");
            String value = PropertyValues.check(section.type(), key, text);
            boolean encoded = format == SectionFormat.RULES && key.equals("comment");
            open.sections.set(
                    open.sections.size() - 1, section.with(key, encoded ? PropertyValues.decodeComment(value) : value));
        } catch (HaException refused) {
            String message = " (section '" + key() + "') - unable to parse value of '" + (isKnown ? key : shown(key))
                    + "': "
                    + String.valueOf(refused.getMessage()).replace("'" + text + "'", "'" + shown(key, text) + "'");
            if (text.equals(section.properties().get(key))) {
                warn(lineNumber, message);
            } else if (mayBeNewInProxmox(key)) {
                warn(lineNumber, message);
                open.extras.add(line);
            } else {
                fault(Condition.DAMAGED, lineNumber, message);
            }
        }
    }

    /**
     * Proxmox gives guests new keys without notice, and starts and stops a guest by writing its section. If such a key were damage, an
     * upgrade of Proxmox would leave the guest impossible to stop. Likewise, a strict rule would no longer keep a recovery off the
     * nodes that it forbids. A key that resembles a known one is a typing error instead.
     */
    private boolean mayBeNewInProxmox(String key) {
        return (format == SectionFormat.RESOURCES || format == SectionFormat.RULES)
                && WORD.matcher(key).matches()
                && !format.types().contains(key)
                && !resembles(key, format == SectionFormat.RULES ? keys() : RESOURCE_KEYS);
    }

    private void close(boolean mayBeTruncated) {
        if (open.text.isEmpty()) {
            return;
        }
        if (open.hasValidHeader) {
            SectionFormat.refuseProperties(open.sections.getLast())
                    .ifPresent(reason -> fault(Condition.DAMAGED, open.lastLine, skipped(key(), reason)));
        }
        Condition condition =
                mayBeTruncated && open.condition == Condition.DAMAGED ? Condition.TRUNCATED : open.condition;
        blocks.add(new SectionBlock(
                open.reportedLine,
                open.remarks,
                open.text.toString(),
                List.copyOf(open.extras),
                List.copyOf(open.sections),
                condition));
        open = new OpenBlock();
    }

    /** Proxmox takes the later of two sections with one id, but each may be half of what the operator wants. */
    private void markDuplicates() {
        Map<String, SectionBlock> first = new HashMap<>();
        Set<String> contested = new HashSet<>();
        for (SectionBlock block : blocks) {
            for (Section section : block.sections()) {
                SectionBlock former = first.putIfAbsent(format.key(section), block);
                if (former != null && !(former.isIntact() && former.text().equals(block.text()))) {
                    contested.add(format.key(section));
                    warn(block.line(), skipped(format.key(section), "it is also defined at line " + former.line()));
                }
            }
        }
        blocks.replaceAll(block ->
                block.sections().stream().map(format::key).anyMatch(contested::contains) ? block.damaged() : block);
    }

    private static String skipped(String key, String reason) {
        return " (skip section '" + key + "'): " + reason;
    }

    private String ignored(String line) {
        return " - ignore config line: " + shown(line);
    }

    private String shown(String key, String value) {
        return shown(ResourceSecrets.isSecret(key, value) ? value.replaceFirst("(?s)([\\s?]).*", "$1...") : value);
    }

    /** Warnings end up in the journal, in the status and in reports that operators pass on. */
    private String shown(String text) {
        return switch (format) {
            case FENCE_DEVICES -> "(not shown, because it may contain a password)";
            case UNITS -> MAY_BE_SECRET.matcher(text).replaceFirst("$1...");
            default -> text;
        };
    }

    private void fault(Condition condition, int line, String rest) {
        if (open.condition == Condition.INTACT) {
            open.reportedLine = line;
        }
        if (open.condition != Condition.GARBLED) {
            open.condition = condition;
        }
        warn(line, rest);
    }

    private void warn(int line, String rest) {
        warnings.accept(format.location(line) + rest);
    }

    static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(SurrogateEscape.encode(text)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }
}
