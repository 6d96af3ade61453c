package org.quorate.ha.spi;

import java.io.IOException;
import java.util.Optional;

/**
 * The system calls on the directory where the cluster file system belongs, whether or not it is mounted. Paths are relative to that
 * directory. {@code PveMount} makes a {@link ClusterFileSystem} of it.
 */
public interface MountPoint {
    /** Throws unless the file system is mounted. */
    void requireMount() throws IOException;

    /** Returns whether an entry that a call has just missed is really absent. Throws if the file system is not mounted. */
    boolean confirmAbsence(String path) throws IOException;

    /** Returns nothing if there is no such file. */
    Optional<byte[]> read(String path) throws IOException;

    /** Returns the seconds since 1970, or nothing if there is no such entry. */
    Optional<Long> modificationTime(String path) throws IOException;

    void setModificationTime(String path, long seconds) throws IOException;

    /** Returns the path under which to write the next version of a file. */
    String temporaryPath(String path);

    /** Writes in place. */
    void write(String path, byte[] content) throws IOException;

    /** Renames atomically, and replaces an existing target. */
    void rename(String from, String to) throws IOException;

    void deleteIfExists(String path) throws IOException;

    /** Returns false if the directory exists already. */
    boolean createDirectory(String path) throws IOException;

    /** Returns the message for a failed call. The verb is one such as {@code read}. */
    String describeFailure(String verb, String path, IOException cause);
}
