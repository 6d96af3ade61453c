package org.quorate.daemon.log;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.LogEvent;
import org.quorate.host.DiskStallDetector;
import org.quorate.host.EventLogFile;

/** The log destinations on a disk: the log files and the event history. One thread uses the object. */
final class LogFiles {
    @FunctionalInterface
    private interface DiskCall {
        void run() throws IOException;
    }

    private final Consumer<String> toStderr;
    private final Consumer<String> warn;
    private final Map<String, OutputStream> files = new LinkedHashMap<>();
    private final Map<String, DiskStallDetector.Watch> watches = new HashMap<>();
    private DiskStallDetector disks = DiskStallDetector.none();
    private @Nullable EventHistoryFile history;
    private String historyPath = "";
    private boolean hasHistoryFailed;

    /**
     * Opens no file yet.
     *
     * @param toStderr receives a line about a log file that cannot be opened
     * @param warn logs a warning
     */
    LogFiles(Consumer<String> toStderr, Consumer<String> warn) {
        this.toStderr = toStderr;
        this.warn = warn;
    }

    void keepHistory(Path stateDirectory, DiskStallDetector detector) {
        history = new EventHistoryFile(stateDirectory);
        historyPath = stateDirectory.resolve(EventLogFile.NAME).toString();
        disks = detector;
        watches.clear();
    }

    /** Offers a line to the event history. A failure is logged only once, but each later line is still attempted. */
    void toHistory(long wallMillis, LogEvent event) {
        EventHistoryFile kept = history;
        try {
            if (kept != null) {
                watched(historyPath, () -> kept.offer(wallMillis, event));
            }
        } catch (IOException e) {
            if (!hasHistoryFailed) {
                warn.accept("The event history cannot be written: " + e.getMessage());
            }
            hasHistoryFailed = true;
        }
    }

    void append(String path, String line) {
        quietly(
                path,
                () -> files.computeIfAbsent(path, this::open).write((line + '\n').getBytes(StandardCharsets.UTF_8)));
    }

    void flush() {
        files.forEach((path, file) -> quietly(path, file::flush));
    }

    /** Closes the log files. The next line opens its file again. */
    void close() {
        files.forEach((path, file) -> quietly(path, file::close));
        files.clear();
    }

    private OutputStream open(String path) {
        try {
            return new BufferedOutputStream(
                    Files.newOutputStream(Path.of(path), StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        } catch (IOException e) {
            // This text is corosync's.
            toStderr.accept("Unable to reopen log file " + path + ": " + e.getMessage());
            return OutputStream.nullOutputStream();
        }
    }

    private void quietly(String path, DiskCall call) {
        try {
            watched(path, call);
        } catch (IOException e) {
            // A full disk must not stop the node. The other destinations still get the line.
        }
    }

    private void watched(String path, DiskCall call) throws IOException {
        DiskStallDetector.Watch watch = watches.computeIfAbsent(path, _ -> disks.watch(Path.of(path)));
        watch.begin();
        try {
            call.run();
        } finally {
            watch.end();
        }
    }
}
