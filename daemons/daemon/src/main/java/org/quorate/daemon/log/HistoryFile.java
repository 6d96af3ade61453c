package org.quorate.daemon.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.Subsystem;

/**
 * The lines of the log that tell what happened, kept whatever the log's settings are: in {@code history} of the state directory, and the
 * older ones in {@code history.1}. A line is the ms since 1970, the level and the text. One thread writes.
 */
final class HistoryFile {
    /** Of each of the two files: some 6000 lines, or five weeks of a node to which nothing happens. */
    static final int MAX_BYTES = 512 << 10;

    /** A warning that comes again and again is not to push the days before out. */
    private static final long REPEAT_MS = 60_000;

    private static final int MAX_REMEMBERED = 256;
    private static final int MAX_TEXT = 1000;
    private static final Pattern OF_LINKS =
            Pattern.compile("(link|rx): host: .* is (up|down)|pmtud: PMTUD link change.*");
    /** Each ring has these, and they say what the line of its membership does. */
    private static final Pattern NEEDLESS = Pattern.compile(
            "(Sync (members|joined|left)|Members\\[|Completed service sync|Service engine|Retransmit List|host: host:).*",
            Pattern.DOTALL);

    private static final Pattern ALWAYS = Pattern.compile(
            "A (new membership|processor failed).*|This node is within.*|Failed to receive the leave.*");

    private final Path file;
    private final Map<String, Long> lastWrittenMs = new HashMap<>();
    private boolean isAtLineStart;

    HistoryFile(Path stateDirectory) {
        this.file = stateDirectory.resolve("history");
    }

    /** Whether a line of this kind may be one for it. */
    static boolean mayWant(Subsystem subsystem, Level level) {
        return level.isShownAt(subsystem == Subsystem.KNET ? Level.INFO : Level.NOTICE);
    }

    /** Writes the line if it is worth it. */
    void offer(long wallMillis, LogEvent event) throws IOException {
        if (!mayWant(event.subsystem(), event.level())) {
            return;
        }
        String text = event.text().strip();
        boolean isOfLink = OF_LINKS.matcher(text).matches();
        boolean isWorthIt = isOfLink
                || (event.level().isShownAt(Level.NOTICE)
                        && !NEEDLESS.matcher(text).matches());
        if (isWorthIt && (isOfLink || ALWAYS.matcher(text).matches() || isNew(wallMillis, text))) {
            write(wallMillis, event.level(), text);
        }
    }

    /** Counts and times in a text do not make it new; the addresses do. */
    private boolean isNew(long wallMillis, String text) {
        lastWrittenMs.values().removeIf(then -> Math.abs(wallMillis - then) >= REPEAT_MS);
        return lastWrittenMs.size() < MAX_REMEMBERED
                && lastWrittenMs.putIfAbsent(
                                text.replaceAll("(?<=size |@|: |in |for )\\d+(\\.\\d+)?(?=[ )])", ""), wallMillis)
                        == null;
    }

    private void write(long wallMillis, Level level, String text) throws IOException {
        long size = file.toFile().length();
        if (size >= MAX_BYTES) {
            Files.move(file, file.resolveSibling("history.1"), StandardCopyOption.ATOMIC_MOVE);
        }
        // a crash or a full disk may have left half a line
        String begin = isAtLineStart || size == 0 ? "" : "\n";
        String line = text.substring(0, Math.min(text.length(), MAX_TEXT)).replaceAll("\\R", " ");
        isAtLineStart = false;
        Files.write(
                file,
                (begin + wallMillis + ' ' + level.word() + ' ' + line + '\n').getBytes(UTF_8),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        isAtLineStart = true;
    }
}
