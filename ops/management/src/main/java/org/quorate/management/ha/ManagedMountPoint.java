package org.quorate.management.ha;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.quorate.base.RandomSource;
import org.quorate.ha.spi.MountPoint;
import org.quorate.ha.store.PveMount;
import org.quorate.management.OperationException;
import org.quorate.management.host.EtcPve;
import org.quorate.management.spi.FileAccess;

/** The mount point of the cluster file system as the operations reach it, through a {@link FileAccess} that a simulation can replace. */
public record ManagedMountPoint(FileAccess files, Path mount, RandomSource random) implements MountPoint {
    @Override
    public void requireMount() throws IOException {
        if (!files.isLink(mount.resolve(PveMount.LOCAL_LINK))) {
            throw new OperationException(EtcPve.NOT_MOUNTED);
        }
    }

    @Override
    public boolean confirmAbsence(String path) throws IOException {
        requireMount();
        return true;
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        try {
            return Optional.of(files.read(mount.resolve(path)));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Long> modificationTime(String path) throws IOException {
        return files.status(mount.resolve(path), true)
                .map(status -> status.mtime().to(TimeUnit.SECONDS));
    }

    @Override
    public void setModificationTime(String path, long seconds) throws IOException {
        files.setMtime(mount.resolve(path), FileTime.from(seconds, TimeUnit.SECONDS));
    }

    @Override
    public String temporaryPath(String path) {
        return EtcPve.temporary(Path.of(path), random).toString();
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        files.write(mount.resolve(path), content);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.rename(mount.resolve(from), mount.resolve(to));
    }

    @Override
    public void deleteIfExists(String path) throws IOException {
        files.deleteIfExists(mount.resolve(path));
    }

    @Override
    public boolean createDirectory(String path) throws IOException {
        try {
            files.createDirectory(mount.resolve(path));
            return true;
        } catch (FileAlreadyExistsException exists) {
            return false;
        }
    }

    @Override
    public String describeFailure(String verb, String path, IOException cause) {
        return OperationException.of(cause).text();
    }
}
