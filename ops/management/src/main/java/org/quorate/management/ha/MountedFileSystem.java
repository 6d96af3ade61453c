package org.quorate.management.ha;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.base.RandomSource;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.management.OperationException;
import org.quorate.management.host.EtcPve;
import org.quorate.management.spi.FileAccess;

/**
 * Gives the HA operations access to a mount of the cluster file system. pmxcfs can stop while an operation waits for its lock, and the
 * mount point is then an ordinary empty directory. Each change and each missing file is therefore checked against the mount.
 */
public final class MountedFileSystem implements ClusterFileSystem {
    @FunctionalInterface
    private interface Change {
        void run() throws IOException;
    }

    private final FileAccess files;
    private final Path root;
    private final RandomSource random;

    public MountedFileSystem(FileAccess files, Path root, RandomSource random) {
        this.files = files;
        this.root = root;
        this.random = random;
    }

    private static HaException failure(IOException cause) {
        return new HaException(OperationException.of(cause).text(), cause);
    }

    private void requireMount() {
        if (modificationTime(ClusterMembers.FILE).isEmpty()) {
            throw ClusterMembers.notMounted();
        }
    }

    private void change(Change change) {
        requireMount();
        try {
            change.run();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public Optional<String> read(String path) {
        try {
            return Optional.of(SurrogateEscape.decode(files.read(root.resolve(path))));
        } catch (NoSuchFileException none) {
            requireMount();
            return Optional.empty();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void write(String path, String content) {
        Path temporary = EtcPve.temporary(root.resolve(path), random);
        change(() -> {
            try {
                files.write(temporary, content);
                files.rename(temporary, root.resolve(path));
            } catch (IOException e) {
                files.deleteIfExists(temporary);
                throw e;
            }
        });
    }

    @Override
    public void rename(String from, String to) {
        change(() -> files.rename(root.resolve(from), root.resolve(to)));
    }

    @Override
    public void delete(String path) {
        change(() -> files.deleteIfExists(root.resolve(path)));
    }

    @Override
    public boolean createDirectory(String path) {
        requireMount();
        try {
            files.createDirectory(root.resolve(path));
            return true;
        } catch (FileAlreadyExistsException exists) {
            return false;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public OptionalLong modificationTime(String path) {
        try {
            return files.status(root.resolve(path), true).stream()
                    .mapToLong(status -> status.mtime().toInstant().getEpochSecond())
                    .findFirst();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        change(() -> files.setMtime(root.resolve(path), FileTime.from(Instant.ofEpochSecond(seconds))));
    }
}
