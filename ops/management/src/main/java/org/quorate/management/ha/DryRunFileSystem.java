package org.quorate.management.ha;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.quorate.ha.spi.ClusterFileSystem;

/** Keeps the files that an operation writes in memory, and lets it take any lock. Nothing reaches the real file system. */
final class DryRunFileSystem implements ClusterFileSystem {
    private final ClusterFileSystem real;
    private final Map<String, String> written = new TreeMap<>();

    DryRunFileSystem(ClusterFileSystem real) {
        this.real = real;
    }

    /** Returns the new contents by path. */
    Map<String, String> written() {
        return Collections.unmodifiableMap(written);
    }

    @Override
    public Optional<String> read(String path) {
        return Optional.ofNullable(written.get(path)).or(() -> real.read(path));
    }

    @Override
    public void write(String path, String content) {
        written.put(path, content);
    }

    @Override
    public void rename(String from, String to) {
        throw new UnsupportedOperationException("no HA operation renames a file");
    }

    @Override
    public void delete(String path) {
        // The operations delete only their lock, which was never created, and secrets to which nothing refers any more.
    }

    @Override
    public boolean createDirectory(String path) {
        return true;
    }

    @Override
    public OptionalLong modificationTime(String path) {
        return real.modificationTime(path);
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        throw new UnsupportedOperationException("no lock is contended in a dry run");
    }
}
