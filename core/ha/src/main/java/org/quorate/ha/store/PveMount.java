package org.quorate.ha.store;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.MountPoint;

/**
 * The cluster file system through its mount, Quorate's or Proxmox's. Any thread may call it.
 *
 * <p>While pmxcfs restarts, the mount point is an ordinary empty directory. This class never takes that for a cluster
 * without files, and never reports a change in it, such as a new lock, as a success.
 */
public final class PveMount implements ClusterFileSystem {
    /** This link exists exactly while the file system is mounted (spec 70 §3.2). */
    public static final String LOCAL_LINK = "local";

    private static final int READ_ATTEMPTS = 5;

    @FunctionalInterface
    private interface Call<T> {
        T make() throws IOException;
    }

    @FunctionalInterface
    private interface Change {
        void make() throws IOException;
    }

    private final MountPoint directory;

    public PveMount(MountPoint directory) {
        this.directory = directory;
    }

    @Override
    public Optional<String> read(String path) {
        return ifPresent("read", path, () -> readWhole(path)).map(SurrogateEscape::decode);
    }

    /** A file that another node replaces between two system calls would be read as a mixture of both versions. */
    private Optional<byte[]> readWhole(String path) throws IOException {
        Optional<byte[]> content = directory.read(path);
        for (int attempt = 0; content.isPresent(); attempt++) {
            if (attempt == READ_ATTEMPTS) {
                throw new IOException("the file keeps changing");
            }
            Optional<byte[]> again = directory.read(path);
            if (again.isPresent() && Arrays.equals(content.get(), again.get())) {
                return content;
            }
            content = again;
        }
        return Optional.empty();
    }

    @Override
    public OptionalLong modificationTime(String path) {
        return ifPresent("examine", path, () -> directory.modificationTime(path))
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    @Override
    public void write(String path, String content) {
        String temporary = directory.temporaryPath(path);
        change("write", path, () -> {
            try {
                directory.write(temporary, SurrogateEscape.encode(content));
                directory.rename(temporary, path);
            } catch (IOException failure) {
                try {
                    directory.deleteIfExists(temporary);
                } catch (IOException alsoFailed) {
                    failure.addSuppressed(alsoFailed);
                }
                throw failure;
            }
        });
    }

    @Override
    public void rename(String from, String to) {
        change("rename", from, () -> directory.rename(from, to));
    }

    @Override
    public void delete(String path) {
        change("delete", path, () -> directory.deleteIfExists(path));
    }

    @Override
    public boolean createDirectory(String path) {
        return ifMounted("create", path, () -> {
            boolean isNew = directory.createDirectory(path);
            directory.requireMount();
            return isNew;
        });
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        change("set the time of", path, () -> directory.setModificationTime(path, seconds));
    }

    private void change(String verb, String path, Change change) {
        try {
            directory.requireMount();
            change.make();
            directory.requireMount();
        } catch (IOException e) {
            throw failure(verb, path, e);
        }
    }

    private <T> Optional<T> ifPresent(String verb, String path, Call<Optional<T>> call) {
        return ifMounted(verb, path, () -> {
            Optional<T> found = call.make();
            if (found.isPresent() || directory.confirmAbsence(path)) {
                return found;
            }
            return Optional.of(call.make().orElseThrow(() -> new IOException("No such file or directory")));
        });
    }

    private <T> T ifMounted(String verb, String path, Call<T> call) {
        try {
            directory.requireMount();
            return call.make();
        } catch (IOException e) {
            throw failure(verb, path, e);
        }
    }

    private HaException failure(String verb, String path, IOException cause) {
        return new HaException(directory.describeFailure(verb, path, cause), cause);
    }
}
