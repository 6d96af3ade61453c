package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.spi.FileAccess;

/**
 * Preserves the state of a machine before it joins or leaves a cluster: its pmxcfs database, its authkey and its
 * corosync.conf. The files are renamed, which needs no disk space, and two marker files record the progress. After a
 * kill or a power failure, the next process can therefore restore everything.
 */
public final class JoinBackup {
    private static final Path DATABASE = StandardPaths.PMXCFS_STATE.resolve("config.db");
    private static final Path BACKUPS = StandardPaths.PMXCFS_STATE.resolve("backup");
    private static final Path UNFINISHED_BACKUP = BACKUPS.resolve("unfinished");
    private static final int BACKUPS_KEPT = 10;

    /** The marker which says that files may have been set aside. */
    private static final Path BEGUN = StandardPaths.PMXCFS_STATE.resolve("former.begun");
    /**
     * The marker which says that all files have been set aside, so any file under one of the original names is new. If
     * it exists without {@link #BEGUN}, the files that were set aside are no longer needed.
     */
    private static final Path ASIDE = StandardPaths.PMXCFS_STATE.resolve("former.aside");

    private static final List<Path> FILES = Stream.concat(
                    Stream.of("config.db", "config.db-wal", "config.db-shm", "config.db-journal", "changes", "cluster")
                            .map(StandardPaths.PMXCFS_STATE::resolve),
                    Stream.of(
                                    "authkey",
                                    "authkey.next",
                                    "corosync.conf",
                                    "corosync.conf.last-good",
                                    "corosync.conf.taken-back")
                            .map(StandardPaths.AUTHKEY::resolveSibling))
            .toList();

    private final ManagedHost managedHost;
    private final FileAccess files;

    public JoinBackup(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Returns whether {@link #setAside} has been followed by neither {@link #restore} nor {@link #discard}. */
    public boolean isPending() throws IOException {
        return files.exists(BEGUN);
    }

    /** Returns whether {@link #discard} was interrupted, so that old keys and databases are still on the disk. */
    public boolean isHalfDiscarded() throws IOException {
        return files.exists(ASIDE) && !isPending();
    }

    /** Stops corosync and pmxcfs, and moves their state aside. */
    public void setAside(OperatorConsole operator) throws IOException {
        discard();
        mark(BEGUN);
        operator.print("stopping pve-cluster service");
        stopServices();
        backUp(operator);
        for (Path file : FILES) {
            moveIfThere(file, aside(file));
        }
        mark(ASIDE);
    }

    /** Restores the previous state and starts the services again. */
    public void restore() throws IOException {
        if (!isPending()) {
            return;
        }
        stopServices();
        files.deleteIfExists(UNFINISHED_BACKUP);
        if (files.exists(ASIDE)) {
            for (Path file : FILES) {
                files.deleteTree(file);
            }
            files.deleteIfExists(ASIDE);
        }
        for (Path file : FILES) {
            files.discardUnfinished(file);
            if (files.hasEntry(aside(file))) {
                // After a power failure, pmxcfs has started without the file and created a new one.
                files.deleteTree(file);
                moveIfThere(aside(file), file);
            }
        }
        try {
            startServices();
        } finally {
            files.deleteIfExists(BEGUN);
        }
    }

    /** Deletes the files that were set aside. The backup of the database is kept. */
    public void discard() throws IOException {
        files.deleteIfExists(BEGUN);
        for (Path file : FILES) {
            files.deleteTree(aside(file));
        }
        files.deleteIfExists(ASIDE);
    }

    /** Starts pmxcfs, and corosync if there is a corosync.conf. Without that file, Debian's unit of corosync fails. */
    public void startServices() throws IOException {
        if (files.exists(StandardPaths.COROSYNC_CONF)) {
            managedHost.programs().must("systemctl", "start", "pve-cluster", "corosync");
        } else {
            managedHost.programs().must("systemctl", "start", "pve-cluster");
        }
    }

    private void stopServices() throws IOException {
        managedHost.programs().must("systemctl", "stop", "corosync", "pve-cluster");
        if (managedHost.etcPve().isMounted() || managedHost.ring().isRunning()) {
            throw new OperationException(
                    "can't stop pve-cluster service: a pmxcfs or corosync process is running outside of systemd; stop it first");
        }
    }

    /** Backs up the database as in spec 70 §1.5, except that a failure aborts the operation. */
    private void backUp(OperatorConsole operator) throws IOException {
        files.createPrivateDirectories(BACKUPS);
        Path backup = BACKUPS.resolve("config-" + managedHost.time().instant().getEpochSecond() + ".sql.gz");

        operator.print("backup old database to '" + backup + "'");
        try {
            int status = managedHost
                    .programs()
                    .runIntoGzip(List.of("sqlite3", "-bail", DATABASE.toString(), ".dump"), UNFINISHED_BACKUP);
            if (status != 0) {
                throw new OperationException(
                        "failed to create backup of pre-join config database - sqlite3 exited with status " + status);
            }
            moveIfThere(UNFINISHED_BACKUP, backup);
        } finally {

            files.deleteIfExists(UNFINISHED_BACKUP);
        }
        List<Path> all = files.filesBelow(BACKUPS).stream()
                .filter(file -> file.toString().matches(".*/config-[0-9]+\\.sql\\.gz") && !file.equals(backup))
                .toList();
        for (Path old : all.subList(0, Math.max(0, all.size() + 1 - BACKUPS_KEPT))) {
            operator.print("delete old backup '" + old + "'");
            files.delete(old);
        }
    }

    private static Path aside(Path file) {
        return file.resolveSibling(file.getFileName() + ".pvecm-former");
    }

    private void moveIfThere(Path from, Path to) throws IOException {
        if (files.hasEntry(from)) {
            files.rename(from, to);
        }
    }

    private void mark(Path mark) throws IOException {
        files.replace(mark, "", "rw-------");
    }
}
