package org.quorate.daemon;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.engine.recording.Recording;

/** Writes recordings to files in the state directory that only their owner can read, and keeps only the newest few. */
final class RecordingFiles {
    /** The number of files to keep, so that a node in a crash loop does not fill the disk. */
    static final int KEPT = 5;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS");

    private final Path directory;
    private final String prefix;

    /**
     * Creates the store for one node.
     *
     * @param nodeId the unsigned node id
     */
    RecordingFiles(Path directory, int nodeId) {
        this.directory = directory;
        this.prefix = "recording-" + Integer.toUnsignedString(nodeId) + '-';
    }

    /** Writes a file atomically, and removes all but the newest ones. */
    Path write(Recording recording) throws IOException {
        Path file = directory.resolve(prefix + TIME.format(LocalDateTime.now(ZoneId.systemDefault())));
        Path unfinished = directory.resolve(file.getFileName() + ".new");
        try (FileChannel channel = FileChannel.open(
                        unfinished,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel))) {
            recording.writeTo(out);
            out.flush();
            channel.force(true);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(unfinished);
            throw e;
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        removeOld();
        return file;
    }

    private void removeOld() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(directory)) {
            files = all.filter(path -> {
                        String name = path.getFileName().toString();
                        return name.startsWith(prefix) && !name.endsWith(".new");
                    })
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path old : files.subList(Math.min(KEPT, files.size()), files.size())) {
            Files.delete(old);
        }
    }
}
