package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.spi.FileAccess;

/**
 * What a machine had before it joins or leaves a cluster: its tree, its key and its corosync.conf. They are renamed, which needs no room on the
 * disk, and two marks say how far that has come. So whoever finds the work broken off, by a kill or a power cut, can put all back.
 */
public final class FormerState {
    private static final Path DATABASE = StandardPaths.PMXCFS_STATE.resolve("config.db");
    private static final Path BACKUPS = StandardPaths.PMXCFS_STATE.resolve("backup");
    private static final Path UNFINISHED_BACKUP = BACKUPS.resolve("unfinished");
    private static final int BACKUPS_KEPT = 10;

    /** Files may have been set aside. */
    private static final Path BEGUN = StandardPaths.PMXCFS_STATE.resolve("former.begun");
    /** All have: what stands under their names is new. Without the other mark, what is set aside is no longer needed. */
    private static final Path ASIDE = StandardPaths.PMXCFS_STATE.resolve("former.aside");

    private static final List<Path> FILES = Stream.concat(
                    Stream.of("config.db", "config.db-wal", "config.db-shm", "config.db-journal", "changes", "cluster")
                            .map(StandardPaths.PMXCFS_STATE::resolve),
                    Stream.of("authkey", "corosync.conf", "corosync.conf.last-good", "corosync.conf.taken-back")
                            .map(StandardPaths.AUTHKEY::resolveSibling))
            .toList();

    private final Machine machine;
    private final FileAccess files;

    public FormerState(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
    }

    /** Whether {@link #setAside} has been followed by neither {@link #restore} nor {@link #discard}. */
    public boolean isPending() throws IOException {
        return files.exists(BEGUN);
    }

    /** Returns whether {@link #discard} was interrupted, so that former keys and trees are still on the disk. */
    public boolean isHalfDiscarded() throws IOException {
        return files.exists(ASIDE) && !isPending();
    }

    /** Stops both services and leaves the machine with nothing. */
    public void setAside(Operator operator) throws IOException {
        discard();
        mark(BEGUN);
        operator.tell("stopping pve-cluster service");
        stopServices();
        backUp(operator);
        for (Path file : FILES) {
            moveIfThere(file, aside(file));
        }
        mark(ASIDE);
    }

    /** Leaves the machine running as it did. */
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
            unmark(ASIDE);
        }
        for (Path file : FILES) {
            files.discardUnfinished(file);
            if (files.hasEntry(aside(file))) {
                // after a power cut the file system has started without it, and made a new one
                files.deleteTree(file);
                moveIfThere(aside(file), file);
            }
        }
        try {
            startServices();
        } finally {
            unmark(BEGUN);
        }
    }

    /** The backup of the tree stays. */
    public void discard() throws IOException {
        unmark(BEGUN);
        for (Path file : FILES) {
            files.deleteTree(aside(file));
        }
        unmark(ASIDE);
    }

    /** Without a corosync.conf the engine is left out. */
    public void startServices() throws IOException {
        machine.programs().must("systemctl", "start", "pve-cluster", "corosync");
    }

    private void stopServices() throws IOException {
        machine.programs().must("systemctl", "stop", "corosync", "pve-cluster");
        if (machine.etcPve().isMounted() || machine.ring().isRunning()) {
            throw new Refusal(
                    "can't stop pve-cluster service: a pmxcfs or corosync runs that systemd has not started; end it");
        }
    }

    /** Spec 70 §1.5, but nothing goes on without it. */
    private void backUp(Operator operator) throws IOException {
        files.createPrivateDirectories(BACKUPS);
        Path backup = BACKUPS.resolve("config-" + machine.time().instant().getEpochSecond() + ".sql.gz");

        operator.tell("backup old database to '" + backup + "'");
        try {
            int status = machine.programs()
                    .runIntoGzip(List.of("sqlite3", "-bail", DATABASE.toString(), ".dump"), UNFINISHED_BACKUP);
            if (status != 0) {
                throw new Refusal("failed to create backup of pre-join config database - sqlite3 ended with " + status);
            }
            moveIfThere(UNFINISHED_BACKUP, backup);
        } finally {

            files.deleteIfExists(UNFINISHED_BACKUP);
        }
        List<Path> all = files.filesBelow(BACKUPS).stream()
                .filter(file -> file.toString().matches(".*/config-[0-9]+\\.sql\\.gz") && !file.equals(backup))
                .toList();
        for (Path old : all.subList(0, Math.max(0, all.size() + 1 - BACKUPS_KEPT))) {
            operator.tell("delete old backup '" + old + "'");
            files.delete(old);
        }
    }

    private static Path aside(Path file) {
        return file.resolveSibling(file.getFileName() + ".pvecm-former");
    }

    private void moveIfThere(Path from, Path to) throws IOException {
        if (files.hasEntry(from)) {
            files.rename(from, to);
            files.sync(Objects.requireNonNull(to.getParent()));
        }
    }

    private void mark(Path mark) throws IOException {
        files.replace(mark, "", "rw-------");
    }

    private void unmark(Path mark) throws IOException {
        files.deleteIfExists(mark);
        files.sync(StandardPaths.PMXCFS_STATE);
    }
}
