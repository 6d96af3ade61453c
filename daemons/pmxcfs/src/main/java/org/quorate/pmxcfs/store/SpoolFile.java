package org.quorate.pmxcfs.store;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.ContentSpool;

/**
 * Spools into a file next to the database. The JDK unlinks the file as soon as it is open, so a killed process leaves nothing behind. It
 * is never synced, because an exchange that is interrupted starts again.
 */
public final class SpoolFile implements ContentSpool {
    private final Path file;
    private final Runnable beforeRead;
    private final LogSink log;
    private final DiskOperations disk;
    private @Nullable FileChannel channel;
    private long length;

    /** Whether a write of this exchange has failed. The remaining contents then stay in memory. */
    private boolean hasFailed;

    /**
     * Creates the spool without touching any file.
     *
     * @param beforeRead may collect garbage; one task reads the whole spool, while the contents that it replaces become garbage
     */
    public SpoolFile(Path database, Runnable beforeRead, LogSink log) {
        this(database, beforeRead, log, new DiskOperations());
    }

    SpoolFile(Path database, Runnable beforeRead, LogSink log, DiskOperations disk) {
        this.file = database.resolveSibling(database.getFileName() + ".spool");
        this.beforeRead = beforeRead;
        this.log = log;
        this.disk = disk;
    }

    @Override
    public Supplier<byte[]> put(byte[] content) {
        if (!hasFailed) {
            try {
                return append(content);
            } catch (IOException e) {
                hasFailed = true;
                log.log(
                        Domain.DATABASE,
                        Level.WARNING,
                        "cannot write %s: %s (the leader's files are kept in memory instead)"
                                .formatted(file, e.getMessage()));
            }
        }
        return () -> content;
    }

    private Supplier<byte[]> append(byte[] content) throws IOException {
        FileChannel open = open();
        long position = length;
        int size = content.length;
        long checksum = checksum(content);
        disk.write(open, content, position);
        length += size;
        return () -> read(open, position, size, checksum);
    }

    private FileChannel open() throws IOException {
        if (channel == null) {
            Files.deleteIfExists(file);
            channel = FileChannel.open(
                    file,
                    Set.of(CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        return channel;
    }

    private byte[] read(FileChannel open, long position, int size, long checksum) {
        beforeRead.run();
        try {
            byte[] content = disk.read(open, position, size);
            if (checksum(content) != checksum) {
                throw new IOException("its content has changed");
            }
            return content;
        } catch (IOException e) {
            // Outside of a transaction this ends the process. The database has either the old tree or all of the new
            // one.
            throw new UncheckedIOException(
                    "cannot read %s: %s (check the kernel log for disk errors)".formatted(file, e), e);
        }
    }

    private static long checksum(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return checksum.getValue();
    }

    @Override
    public void clear() {
        FileChannel open = channel;
        channel = null;
        length = 0;
        hasFailed = false;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                log.log(Domain.DATABASE, Level.WARNING, "cannot close " + file + ": " + e.getMessage());
            }
        }
    }
}
