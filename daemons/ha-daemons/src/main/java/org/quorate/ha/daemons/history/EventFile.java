package org.quorate.ha.daemons.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.ha.history.HaHistoryEntry;
import org.quorate.posix.file.DurableFile;

/** The event file of one process. When it is full, it replaces the file with the suffix {@code .1}. */
final class EventFile {
    /** The size from which the next append starts a new file. */
    static final int FULL_BYTES = 128 << 10;

    private final Path path;

    EventFile(Path path) {
        this.path = path;
    }

    /** Appends the entries and syncs them, because a reset may follow within seconds. */
    void append(List<HaHistoryEntry> entries) throws IOException {
        if (path.toFile().length() >= FULL_BYTES) {
            Files.move(path, path.resolveSibling(path.getFileName() + ".1"), StandardCopyOption.ATOMIC_MOVE);
        }
        try (FileChannel file = FileChannel.open(path, CREATE, READ, WRITE)) {
            long size = file.size();
            String lines = entries.stream().map(HaHistoryEntry::line).collect(Collectors.joining());
            ByteBuffer bytes = UTF_8.encode(endsInsideLine(file, size) ? '\n' + lines : lines);
            file.position(size);
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(false);
            if (size == 0) {
                DurableFile.syncDirectory(path.resolveSibling("."));
            }
        }
    }

    /** A reset or a full disk can cut a line, which must not swallow the next entry. */
    private static boolean endsInsideLine(FileChannel file, long size) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(1);
        return size > 0 && file.read(last, size - 1) == 1 && last.get(0) != '\n';
    }
}
