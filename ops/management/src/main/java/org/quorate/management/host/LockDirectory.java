package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/**
 * The operations on one lock directory below {@code priv/lock} (spec 60 §2.6). They fail with the exceptions of
 * {@link FileAccess}.
 */
interface LockDirectory {
    boolean isQuorate() throws IOException;

    void create() throws IOException;

    FileTime mtime() throws IOException;

    /**
     * Renews the lock. Access is denied if the time is earlier than the current mtime, if another node created the
     * directory, or if there is no quorum.
     */
    void setMtime(FileTime time) throws IOException;

    void delete() throws IOException;

    /** The directory in this machine's {@code /etc/pve}. */
    record Mounted(ManagedHost machine, Path path) implements LockDirectory {
        @Override
        public boolean isQuorate() throws IOException {
            return machine.etcPve().isQuorate();
        }

        @Override
        public void create() throws IOException {
            machine.files().createParents(path);
            machine.files().createDirectory(path);
        }

        @Override
        public FileTime mtime() throws IOException {
            return machine.files().status(path).mtime();
        }

        @Override
        public void setMtime(FileTime time) throws IOException {
            machine.files().setMtime(path, time);
        }

        @Override
        public void delete() throws IOException {
            machine.files().delete(path);
        }
    }
}
