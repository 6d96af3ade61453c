package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.spi.FileAccess;

/**
 * A lock of the whole cluster (spec 70 §3.1), for who has the {@link MachineLock}. One that an earlier command of this machine could not give
 * back, being killed or without quorum, is known by a note and taken over at once.
 *
 * <p>The note has the directory's mtime, in whole seconds, which alone does not identify a lock. Three rules do:
 *
 * <ul>
 *   <li>The lock is renewed with the noted mtime before it is taken over or removed. The file system refuses that for a directory of
 *       another node or of a later second, and otherwise keeps the lock from expiring for 120 s.
 *   <li>The note is deleted before the rmdir. So no note outlives a release, after which this node can make the directory again within the same
 *       second. After an expiry, this node's clock is 120 s further.
 *   <li>A mkdir that fails leaves no note. If it took effect nevertheless, nobody holds that lock, and it expires.
 * </ul>
 */
public final class TreeLock implements AutoCloseable {
    private static final String NOTE = "lock-";

    private final FileAccess files;
    private final String id;
    private final LockDirectory directory;
    private final Path note;
    private final Operator operator;

    private TreeLock(Machine machine, String id, Operator operator) {
        this(
                machine.files(),
                id,
                new LockDirectory.Mounted(
                        machine, EtcPve.PRIVATE.resolve("lock").resolve(id)),
                StandardPaths.PMXCFS_RUN.resolve(NOTE + id),
                operator);
    }

    TreeLock(FileAccess files, String id, LockDirectory directory, Path note, Operator operator) {
        this.files = files;
        this.id = id;
        this.directory = directory;
        this.note = note;
        this.operator = operator;
    }

    public static TreeLock take(Machine machine, String id, Operator operator) throws IOException {
        TreeLock lock = new TreeLock(machine, id, operator);
        if (!lock.tryToTake()) {
            operator.warn("trying to acquire cfs lock '" + id + "' ...");
            if (!machine.time().upTo(MachineLock.PATIENCE_SECONDS, lock::tryToTake)) {
                throw new Refusal("cfs-lock '" + id + "' error: got lock request timeout");
            }
        }
        return lock;
    }

    /** The ids of those that this machine has; without the machine's lock, of those that were left behind. */
    public static List<String> noted(Machine machine) throws IOException {
        return machine.files().list(StandardPaths.PMXCFS_RUN).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.startsWith(NOTE))
                .map(name -> name.substring(NOTE.length()))
                .toList();
    }

    /** So that other nodes need not wait for what was left behind. */
    public static void giveBackAll(Machine machine, Operator operator) throws IOException {
        for (String id : noted(machine)) {
            new TreeLock(machine, id, operator).giveBack();
        }
    }

    private void giveBack() throws IOException {
        FileTime made = renewIfOurs();
        files.deleteIfExists(note);
        if (made == null) {
            return;
        }
        try {
            directory.delete();
        } catch (AccessDeniedException noQuorum) {
            // Only this error says that nothing has changed. After any other the rmdir may still take effect, and must
            // not be repeated.
            files.write(note, made.toString());
            throw noQuorum;
        }
    }

    boolean tryToTake() throws IOException {
        if (!directory.isQuorate()) {
            throw new Refusal("cfs-lock '" + id + "' error: no quorum!");
        }
        try {
            directory.create();
        } catch (FileAlreadyExistsException held) {
            return takeOverOrAsk();
        }
        files.write(note, directory.mtime().toString());
        return true;
    }

    private boolean takeOverOrAsk() throws IOException {
        try {
            if (renewIfOurs() != null) {
                return true;
            }
            // has it removed if it is older than 120 s
            directory.setMtime(FileTime.fromMillis(0));
            return false;
        } catch (AccessDeniedException | NoSuchFileException stillHeldOrJustFreed) {
            return false;
        }
    }

    /**
     * Returns the mtime of the lock, or null if the directory is gone or is not the noted one.
     *
     * @throws AccessDeniedException without quorum, or if the directory is another's in spite of its mtime
     */
    private @Nullable FileTime renewIfOurs() throws IOException {
        try {
            FileTime made = directory.mtime();
            if (!made.toString().equals(files.text(note))) {
                return null;
            }
            directory.setMtime(made);
            return made;
        } catch (NoSuchFileException gone) {
            return null;
        }
    }

    /** Keeps the lock for another 120 s; fails if it has been lost meanwhile. */
    public void renew() throws IOException {
        if (renewIfOurs() == null) {
            throw new Refusal("cfs-lock '" + id + "' error: the lock has expired or was removed");
        }
    }

    @Override
    public void close() {
        try {
            giveBack();
        } catch (IOException e) {
            operator.advise("the lock '" + id + "' is given back later, or expires after 120 s: "
                    + Refusal.of(e).text());
        }
    }
}
