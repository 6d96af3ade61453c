package org.quorate.pmxcfs.store;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * Inspects {@code config.db-journal}, the rollback journal that SQLite leaves when a process is killed within a
 * transaction. It holds the previous content of the pages. The next program to open the database writes them into
 * whichever file has the database's name by then, which would corrupt a restored copy.
 *
 * <p>The format is SQLite's own (sqlite.org/fileformat2.html, chapter 3). The first page shows which file a rollback
 * journal belongs to, because a transaction increments the change counter there exactly once.
 */
final class SqliteRollbackJournal {
    private static final long MAGIC = 0xD9D505F9_20A163D7L;
    private static final int HEADER = 28;
    private static final int CHANGE_COUNTER = 24;
    private static final int LARGEST_PAGE = 1 << 16;

    private SqliteRollbackJournal() {}

    /**
     * Renames the rollback journal if it belongs to a file other than the database next to it.
     *
     * @return the new name; empty if nothing had to be done
     */
    static Optional<Path> putAsideIfStrange(Path database) throws IOException {
        Path journal = Path.of(database + "-journal");
        if (!Files.exists(journal) || !Files.exists(database) || Files.size(database) == 0) {
            return Optional.empty();
        }
        Optional<Integer> before = countBefore(journal);
        if (before.isEmpty()) {
            return Optional
                    .empty(); // The first page was not written yet, or this is no rollback journal. SQLite handles
            // both.
        }
        int now = countOf(database);
        if (now == before.get() || now == before.get() + 1) {
            return Optional.empty();
        }
        Path aside = Path.of(journal + ".of-another-file");
        return Optional.of(Files.move(journal, aside, StandardCopyOption.REPLACE_EXISTING));
    }

    private static int countOf(Path database) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(database))) {
            in.skipNBytes(CHANGE_COUNTER);
            return in.readInt();
        }
    }

    /** Returns the change counter in the rollback journal's copy of the first page. */
    private static Optional<Integer> countBefore(Path journal) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(journal.toFile(), "r")) {
            if (in.length() < HEADER || in.readLong() != MAGIC) {
                return Optional.empty();
            }
            long pages = in.readInt(); // The value -1 means all pages up to the end of the file.
            in.skipBytes(8);
            int sector = in.readInt();
            int size = in.readInt();
            if (sector < HEADER || size <= CHANGE_COUNTER || size > LARGEST_PAGE) {
                return Optional.empty();
            }
            long record = size + 8L;
            for (long i = 0, at = sector; (i < pages || pages < 0) && at + record <= in.length(); i++, at += record) {
                in.seek(at);
                if (in.readInt() == 1) {
                    in.skipBytes(CHANGE_COUNTER);
                    return Optional.of(in.readInt());
                }
            }
            return Optional.empty();
        } catch (EOFException torn) {
            return Optional.empty();
        }
    }
}
