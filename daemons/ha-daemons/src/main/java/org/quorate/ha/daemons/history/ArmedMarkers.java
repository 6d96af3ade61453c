package org.quorate.ha.daemons.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.ha.history.HaHistoryEntry;
import org.quorate.posix.file.DurableFile;

/**
 * The empty files {@code armed.1.WRITER.BOOT}, of which each says that a process has armed the watchdog in that boot. The 1 is the version
 * of this format. A marker of an earlier boot shows that the machine went down with an armed watchdog. Unlike an event, a marker is not
 * lost when the event file is rotated.
 */
final class ArmedMarkers {
    private static final Pattern NAME = Pattern.compile("armed\\.1\\.[a-z]+\\.(.+)");

    /** Receives what was recorded in a boot that ended with an armed watchdog. */
    @FunctionalInterface
    interface Report {
        void endedArmed(List<HaHistoryEntry> entriesOfThatBoot) throws IOException;
    }

    private final Path directory;
    private final String boot;
    private final Path own;

    ArmedMarkers(Path directory, String writer, String boot) {
        this.directory = directory;
        this.boot = boot;
        this.own = directory.resolve("armed.1." + writer + '.' + boot);
    }

    /** Creates or removes the marker of this process, durably. */
    void set(boolean isArmed) throws IOException {
        if (isArmed == Files.exists(own)) {
            return;
        }
        if (isArmed) {
            Files.write(own, new byte[0]);
        } else {
            Files.deleteIfExists(own);
        }
        DurableFile.syncDirectory(directory);
    }

    /** Reports each earlier boot that has left a marker, and removes its markers. Of two processes that start together, one does it. */
    void reportEarlierBoots(Report report) throws IOException {
        if (ofEarlierBoots().isEmpty()) {
            return;
        }
        try (FileChannel lockFile = FileChannel.open(directory.resolve("report.lock"), CREATE, WRITE);
                FileLock lock = lockFile.tryLock()) {
            if (lock == null) {
                return;
            }
            for (Map.Entry<String, List<Path>> earlier : ofEarlierBoots().entrySet()) {
                report.endedArmed(entriesOf(earlier.getKey()));
                for (Path marker : earlier.getValue()) {
                    Files.deleteIfExists(marker);
                }
            }
            DurableFile.syncDirectory(directory);
        } catch (OverlappingFileLockException reportedByAnotherThread) {
            // A node of a local cluster may run both writers in one JVM, and the other one holds the lock.
        }
    }

    private Map<String, List<Path>> ofEarlierBoots() throws IOException {
        Map<String, List<Path>> markers = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                if (name.matches() && !name.group(1).equals(boot)) {
                    markers.computeIfAbsent(name.group(1), _ -> new ArrayList<>())
                            .add(file);
                }
            }
        }
        return markers;
    }

    private List<HaHistoryEntry> entriesOf(String earlierBoot) throws IOException {
        List<HaHistoryEntry> entries = new ArrayList<>();
        for (String name : HaHistoryEntry.FILES) {
            Path file = directory.resolve(name);
            if (Files.exists(file)) {
                entries.addAll(HaHistoryEntry.parse(new String(Files.readAllBytes(file), UTF_8)));
            }
        }
        entries.removeIf(entry -> !entry.boot().equals(earlierBoot));
        return entries;
    }
}
