package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.pmxcfs.control.TreeReport;
import org.quorate.pmxcfs.control.TreeSnapshot;
import org.quorate.pmxcfs.store.DatabaseCopy;

/** Writes a tree into a data base of its own, which either program opens. */
public final class BackupFile {
    private BackupFile() {}

    /**
     * Replaces a file, when the new one is on the disk as a whole and has been read again; it is readable for its owner alone.
     *
     * @return what was read again
     * @throws IOException if it cannot be written, or is another tree than it should be
     */
    public static TreeReport write(TreeSnapshot tree, Path file) throws IOException {
        Path target = file.toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw new IOException(file + " is no file");
        }
        if (Files.exists(StateDirectory.of(target).lockFile()) && target.endsWith(StateDirectory.DATABASE)) {
            throw new IOException(file + " is the data base of a pmxcfs: choose another name");
        }
        DatabaseCopy.write(tree.entries(), Checksum.ofHex(tree.report().checksum()), target);
        return tree.report();
    }
}
