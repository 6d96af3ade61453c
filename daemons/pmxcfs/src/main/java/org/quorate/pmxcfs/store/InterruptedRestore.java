package org.quorate.pmxcfs.store;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Detects the marker file that exists next to a database while a backup replaces it. During a restore the database's
 * auxiliary files are moved away, and the last step renames this file over the database. If the file exists, it is
 * therefore unknown which files are missing.
 */
public final class InterruptedRestore {
    private InterruptedRestore() {}

    /** Returns the path of the complete backup that is about to replace a database. */
    public static Path fileOf(Path database) {
        return Path.of(database + ".restoring");
    }

    /**
     * Rejects a database whose restore did not finish.
     *
     * @throws DatabaseException in that case, with advice on how to finish the restore
     */
    public static void check(Path database) throws DatabaseException {
        Path file = fileOf(database);
        if (Files.exists(file)) {
            throw new DatabaseException(
                    "a restore of %s was interrupted: %s exists, and some of the database's files may have been moved away"
                            .formatted(database, file),
                    ("finish it with 'quorate fs restore --database %s %s' (that file is the backup); the previous database is"
                                    + " saved and can be restored too")
                            .formatted(database, file));
        }
    }
}
