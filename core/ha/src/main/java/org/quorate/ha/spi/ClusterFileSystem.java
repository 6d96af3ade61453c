package org.quorate.ha.spi;

import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;

/**
 * The cluster file system. Paths are relative to {@code /etc/pve}, and contents are converted with {@link SurrogateEscape}. A change
 * returns when this node has applied it, and may block without a limit. Every method throws {@link HaException} with the system's reason
 * if it fails, which includes a file system that is not mounted.
 */
public interface ClusterFileSystem {
    /** Returns the content of the file, or nothing if the file system works and has no such file. */
    Optional<String> read(String path);

    /** Replaces the file atomically, by writing {@code PATH.tmp.PID} and renaming it. */
    void write(String path, String content);

    void rename(String from, String to);

    /** Removes a file or an empty directory, if it exists. */
    void delete(String path);

    /** Creates the directory, and returns false if it exists already. */
    boolean createDirectory(String path);

    /** Returns the modification time in seconds since 1970, or nothing if there is no such entry. */
    OptionalLong modificationTime(String path);

    /** Sets the modification time, in seconds since 1970. For a lock, 0 asks for its removal if it has expired, and may fail regardless. */
    void setModificationTime(String path, long seconds);
}
