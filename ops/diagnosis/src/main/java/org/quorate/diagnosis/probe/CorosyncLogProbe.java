package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import org.quorate.diagnosis.fact.CollectedLogLine;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.history.CodedLogLine;
import org.quorate.diagnosis.history.LogFileParser;
import org.quorate.host.StandardPaths;

/**
 * Reads the daemon's past log lines: from Quorate's event log or, for corosync, from its log file or the systemd
 * journal.
 */
final class CorosyncLogProbe {
    /** The maximum number of bytes that are read from the end of a log file. */
    private static final int MAX_BYTES = 1 << 20;

    private static final int MAX_JOURNAL_LINES = 5000;

    private CorosyncLogProbe() {}

    /** Returns the log lines, oldest first. */
    static List<CodedLogLine> read(
            NodePaths nodePaths, CorosyncSettings settings, boolean isOriginal, ProbeDeadline probeDeadline)
            throws IOException {
        Path state = nodePaths.stateDirectory(settings);
        if (!isOriginal && !Files.notExists(state.resolve("history"))) {
            return LogFileParser.history(tail(state.resolve("history.1")) + '\n' + tail(state.resolve("history")));
        }
        return readLog(nodePaths, settings, probeDeadline).stream()
                .map(CodedLogLine::parse)
                .toList();
    }

    private static List<CollectedLogLine> readLog(
            NodePaths nodePaths, CorosyncSettings settings, ProbeDeadline probeDeadline) throws IOException {
        if (settings.text("logging.to_logfile").equals("yes")
                && !settings.text("logging.timestamp").equals("off")) {
            return LogFileParser.file(
                    tail(Path.of(settings.text("logging.logfile"))), ZonedDateTime.now(ZoneId.systemDefault()));
        }
        // The journal prints levels only in formats that are five times as large, so the warnings are read a second
        // time.
        List<CollectedLogLine> lines = LogFileParser.journal(journal(nodePaths, "corosync", "debug", probeDeadline));
        Set<CollectedLogLine> warnings = lines.isEmpty()
                ? Set.of()
                : Set.copyOf(LogFileParser.journal(journal(nodePaths, "corosync", "warning", probeDeadline)));
        return lines.stream()
                .map(line -> warnings.contains(line) ? new CollectedLogLine(line.atMs(), "warning", line.text()) : line)
                .toList();
    }

    /** Returns a program's last lines of this or a more severe priority, or an empty string if the node has no journal. */
    static String journal(NodePaths nodePaths, String identifier, String priority, ProbeDeadline probeDeadline)
            throws IOException {
        if (nodePaths.localNode() != null || !Files.isDirectory(StandardPaths.SYSTEMD_MARKER)) {
            return "";
        }
        return ProbeSubprocess.output(
                probeDeadline,
                "journalctl",
                "--quiet",
                "--identifier=" + identifier,
                "--priority=" + priority,
                "--output=short-unix",
                "--since=-7d",
                "--lines=" + MAX_JOURNAL_LINES);
    }

    /** Returns the end of a file, or an empty string if it does not exist. */
    static String tail(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.position(Math.max(0, channel.size() - MAX_BYTES));
            return new String(Channels.newInputStream(channel).readNBytes(MAX_BYTES), UTF_8);
        } catch (NoSuchFileException none) {
            return "";
        }
    }
}
