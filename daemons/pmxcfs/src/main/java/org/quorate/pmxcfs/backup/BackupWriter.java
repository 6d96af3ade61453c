package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.pmxcfs.control.TreeReport;
import org.quorate.pmxcfs.control.TreeSnapshot;
import org.quorate.pmxcfs.store.DatabaseCopyWriter;

/** Writes a tree into a separate database that both pmxcfs and Quorate can open. */
public final class BackupWriter {
    private BackupWriter() {}

    /**
     * Writes the backup. The file is replaced only after the new one is completely on disk and has been read back. Only
     * its owner can read it.
     *
     * @return the report of the tree that was read back
     * @throws IOException if the file cannot be written, or holds a different tree when read back
     */
    public static TreeReport write(TreeSnapshot tree, Path file) throws IOException {
        Path target = file.toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw new IOException(file + " is not a regular file");
        }
        if (Files.exists(PmxcfsStateDirectory.of(target).lockFile())
                && target.endsWith(PmxcfsStateDirectory.DATABASE)) {
            throw new IOException(file + " is pmxcfs's own database: choose another name");
        }
        DatabaseCopyWriter.write(tree.entries(), Checksum.ofHex(tree.report().checksum()), target);
        return tree.report();
    }
}
