package org.quorate.config.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.error.ErrorCode;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyRegistry;

/**
 * Parses the same files as {@link ConfigurationFileLoader}, but continues after an error and remembers the lines of each
 * key.
 */
public final class LenientConfParser {
    private static final Map<String, String> SWITCHES =
            Map.of("yes", "1", "on", "1", "true", "1", "no", "0", "off", "0", "false", "0");

    private final String path;
    private final Cmap map = new Cmap();
    private final List<ConfSyntaxProblem> flaws = new ArrayList<>();
    private final ConfToCmapParser store;
    private boolean hasContent = true;

    private LenientConfParser(String path, HostEnvironment host) {
        this.path = path;
        store = new ConfToCmapParser(path, map, host);
    }

    public static LenientConfParser of(String path, HostEnvironment host) {
        LenientConfParser reading = new LenientConfParser(path, host);
        try {
            if (host.read(path) instanceof FileReadResult.NotRead directory) {
                // The daemon's reader treats a directory as an empty file, and rejects that.
                throw ConfSyntaxException.unreadable(path, directory.error().text());
            }
            reading.storeAll(reading.lines(ConfigurationFileLoader.contentOf(path, host), host));
        } catch (ConfSyntaxException unreadable) {
            reading.hasContent = false;
            reading.flaw(path, "", unreadable, "Specify a corosync.conf that this user can read");
        }
        for (String file : ConfigurationFileLoader.uidGidFiles(path, host)) {
            try {
                UidGidParser.storeFile(file, ConfigurationFileLoader.contentOf(file, host), reading.map, host);
            } catch (ConfSyntaxException refused) {
                reading.flaw(
                        file,
                        "",
                        refused,
                        "This directory may only contain readable files with 'uidgid {', 'uid: USER', 'gid: GROUP' and '}'");
            }
        }
        return reading;
    }

    /** Returns the keys that could be parsed. */
    public Cmap map() {
        return map;
    }

    /** Returns the syntax errors. The list is empty exactly if {@link ConfigurationFileLoader#load} accepts the files. */
    public List<ConfSyntaxProblem> flaws() {
        return List.copyOf(flaws);
    }

    /** Returns whether the file could be read as text at all. */
    public boolean hasContent() {
        return hasContent;
    }

    /** Returns the numbers of the lines that set a cmap key, in ascending order. The last one takes effect. */
    public List<Integer> linesOf(String key) {
        return List.copyOf(store.origins().getOrDefault(key, List.of()));
    }

    /** Returns the lines of the file. Nothing is guessed in a file that the parser accepts, however odd it looks. */
    private List<ConfLine> lines(byte[] content, HostEnvironment host) {
        try {
            new ConfToCmapParser(path, new Cmap(), host).store(content);
            return ConfLine.split(content);
        } catch (ConfSyntaxException refused) {
            List<ConfLine> guessed = ConfSyntaxRecovery.of(path, content, flaws);
            hasContent = !guessed.isEmpty();
            return guessed;
        }
    }

    private void storeAll(List<ConfLine> lines) {
        int unopened = 0;
        for (ConfLine line : lines) {
            if (unopened > 0) {
                unopened += line.kind() == ConfLine.Kind.OPEN ? 1 : line.kind() == ConfLine.Kind.CLOSE ? -1 : 0;
                continue;
            }
            try {
                store.store(line);
            } catch (ConfSyntaxException refused) {
                unopened = line.kind() == ConfLine.Kind.OPEN ? 1 : 0;
                String key = line.kind() == ConfLine.Kind.KEY ? ConfByteStrings.display(store.pathOf(line.name())) : "";
                flaw(path, key, refused, remedy(line, key, refused.error().code()));
            }
        }
    }

    private String remedy(ConfLine line, String key, ErrorCode code) {
        if (code == ErrorCode.INVALID_KEY_NAME) {
            return "Use only letters, digits and . _ - / in key and section names, and at least three characters; check for an invisible character, such as a no-break space";
        }
        if (code == ErrorCode.PATH_TOO_LONG) {
            return "Shorten the name, or look for a section that is not closed";
        }
        if (line.kind() == ConfLine.Kind.CLOSE) {
            return "Add that key to the section that ends here";
        }
        if (code == ErrorCode.KEY_NOT_ALLOWED) {
            return "Remove the line";
        }
        for (String value : meant(line.value())) {
            if (isStored(new ConfLine(line.number(), line.raw(), line.kind(), line.name(), value))) {
                return "Write '" + ConfByteStrings.display(line.name() + ": " + value) + "'"
                        + (line.value().contains("#") ? "; a comment must be on a separate line" : "");
            }
        }
        if (key.startsWith("uidgid.")) {
            return "Write a whole number below 4294967295, or a name";
        }
        ConfigKey described = ConfigKeyRegistry.find(key.replaceFirst("\\.\\d+\\.", "."));
        if (described == null) {
            return "Write a whole number";
        }
        String unit = described.unitText().isEmpty() ? "" : " of " + described.unitText();
        String range = described.rangeText().isEmpty() ? "" : ": " + described.rangeText();
        return (described.type() == CmapType.STRING ? "Write one of these" : "Write a whole number" + unit) + range;
    }

    /** Returns the values that someone who is used to other formats may have meant. */
    private static List<String> meant(String value) {
        String bare = value.replaceFirst("\\s*(#|//).*", "")
                .replaceAll("^[\"']|[\"';,]+$", "")
                .toLowerCase(Locale.ROOT);
        return Stream.of(bare, bare.replaceFirst("(?<=\\d)\\s*ms$", ""), SWITCHES.getOrDefault(bare, bare))
                .filter(other -> !other.equals(value))
                .toList();
    }

    private boolean isStored(ConfLine line) {
        try {
            store.store(line);
            return true;
        } catch (ConfSyntaxException refusedToo) {
            return false;
        }
    }

    private void flaw(String file, String key, ConfSyntaxException refused, String remedy) {
        String reason = refused.error().code() == ErrorCode.RESERVED_ACCOUNT_ID
                ? "4294967295 is not a valid user or group id"
                : refused.error().summary();
        flaws.add(new ConfSyntaxProblem(file, refused.line(), key, reason, remedy));
    }
}
