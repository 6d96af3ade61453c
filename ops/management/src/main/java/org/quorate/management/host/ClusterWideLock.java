package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.spi.FileAccess;

/**
 * A cluster-wide lock, implemented as a pmxcfs lock directory (spec 70 §3.1). The caller must hold the
 * {@link LocalOperationLock}. If an earlier command on this machine could not release the lock, because it was killed or had
 * no quorum, a local note file identifies that lock, and it is taken over at once.
 *
 * <p>The note holds the directory's mtime in whole seconds, which by itself does not identify a lock. Three rules make
 * the takeover safe:
 *
 * <ul>
 *   <li>The lock is renewed with the noted mtime before it is taken over or removed. The file system refuses that for a
 *       directory of another node or of a later second, and otherwise keeps the lock from expiring for 120 s.
 *   <li>A note outlives its directory only once its second has passed. Otherwise another program on this node could
 *       create the directory again with the same mtime, and we would remove that program's lock.
 *   <li>A mkdir that fails leaves no note, because the directory may be another program's. If the mkdir took effect
 *       nevertheless, nobody holds that lock, and it expires.
 * </ul>
 */
public final class ClusterWideLock implements AutoCloseable {
    private static final String NOTE = "lock-";

    /** After this time pmxcfs gives a new directory a later mtime, although its clock may lag by a tick of the kernel. */
    private static final Duration MTIME_STEP = Duration.ofMillis(1050);

    private final FileAccess files;
    private final InstantSource clock;
    private final String id;
    private final LockDirectory directory;
    private final Path note;
    private final OperatorConsole operator;

    private ClusterWideLock(ManagedHost managedHost, String id, OperatorConsole operator) {
        this(
                managedHost.files(),
                managedHost.time(),
                id,
                new LockDirectory.Mounted(
                        managedHost, EtcPve.PRIVATE.resolve("lock").resolve(id)),
                StandardPaths.PMXCFS_RUN.resolve(NOTE + id),
                operator);
    }

    ClusterWideLock(
            FileAccess files,
            InstantSource clock,
            String id,
            LockDirectory directory,
            Path note,
            OperatorConsole operator) {
        this.files = files;
        this.clock = clock;
        this.id = id;
        this.directory = directory;
        this.note = note;
        this.operator = operator;
    }

    public static ClusterWideLock take(ManagedHost managedHost, String id, OperatorConsole operator)
            throws IOException {
        managedHost.etcPve().requireCurrentFiles();
        ClusterWideLock lock = new ClusterWideLock(managedHost, id, operator);
        if (!lock.tryToTake()) {
            operator.warn("trying to acquire cfs lock '" + id + "' ...");
            if (!managedHost.time().waitUntil(managedHost.ringSeconds(), lock::tryToTake)) {
                throw new OperationException("cfs-lock '" + id + "' error: got lock request timeout");
            }
        }
        return lock;
    }

    /**
     * Returns the ids of the locks that this machine holds. If no command holds the {@link LocalOperationLock}, these locks
     * were left behind.
     */
    public static List<String> noted(ManagedHost managedHost) throws IOException {
        return managedHost.files().list(StandardPaths.PMXCFS_RUN).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.startsWith(NOTE))
                .map(name -> name.substring(NOTE.length()))
                .toList();
    }

    /** Releases the locks that were left behind, so that other nodes need not wait for them to expire. */
    public static void releaseAll(ManagedHost managedHost, OperatorConsole operator) throws IOException {
        for (String id : noted(managedHost)) {
            new ClusterWideLock(managedHost, id, operator).release();
        }
    }

    private void release() throws IOException {
        FileTime made = renewIfOurs();
        if (made != null && clock.instant().isAfter(made.toInstant().plus(MTIME_STEP))) {
            // A change of the votes interrupts quorum while the rmdir is under way, or the command is killed. Without
            // the note, all nodes would wait for the lock to expire. The rmdir can be repeated: if the first one takes
            // effect late, it still precedes this node's next renewal, which then fails.
            directory.delete();
            files.deleteIfExists(note);
            return;
        }
        files.deleteIfExists(note);
        if (made == null) {
            return;
        }
        try {
            directory.delete();
        } catch (AccessDeniedException noQuorum) {
            // Only this error guarantees that the directory is still ours.
            files.write(note, made.toString());
            throw noQuorum;
        }
    }

    boolean tryToTake() throws IOException {
        if (!directory.isQuorate()) {
            throw new OperationException("cfs-lock '" + id + "' error: no quorum!");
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
            // This asks pmxcfs to remove the lock if it is older than 120 s.
            directory.setMtime(FileTime.fromMillis(0));
            return false;
        } catch (AccessDeniedException | NoSuchFileException stillHeldOrJustFreed) {
            return false;
        }
    }

    /**
     * Renews the lock and returns its mtime, or returns null if the directory is missing or is not the noted one.
     *
     * @throws AccessDeniedException if there is no quorum, or if the directory belongs to another node although its
     *     mtime matches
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

    /** Keeps the lock for another 120 s. Throws if the lock has been lost in the meantime. */
    public void renew() throws IOException {
        if (renewIfOurs() == null) {
            throw new OperationException("cfs-lock '" + id + "' error: the lock has expired or was removed");
        }
    }

    @Override
    public void close() {
        try {
            release();
        } catch (IOException e) {
            operator.advise(
                    "cannot release the lock '" + id + "' now; it will be released later, or expire after 120 s: "
                            + OperationException.of(e).text());
        }
    }
}
