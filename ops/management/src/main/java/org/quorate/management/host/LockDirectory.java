package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/** The calls on one directory below {@code priv/lock} (spec 60 §2.6). They fail with the exceptions of {@link Files}. */
interface LockDirectory {
    boolean isQuorate() throws IOException;

    void create() throws IOException;

    FileTime mtime() throws IOException;

    /** Renews the lock. Access is denied if the time goes back, if another node has made the directory, and without quorum. */
    void setMtime(FileTime time) throws IOException;

    void delete() throws IOException;

    /** The directory in this machine's {@code /etc/pve}. */
    record Mounted(Path path) implements LockDirectory {
        @Override
        public boolean isQuorate() throws IOException {
            return EtcPve.isQuorate();
        }

        @Override
        public void create() throws IOException {
            Files.createDirectories(path.getParent());
            Files.createDirectory(path);
        }

        @Override
        public FileTime mtime() throws IOException {
            return Files.getLastModifiedTime(path);
        }

        @Override
        public void setMtime(FileTime time) throws IOException {
            Files.setLastModifiedTime(path, time);
        }

        @Override
        public void delete() throws IOException {
            Files.delete(path);
        }
    }
}
