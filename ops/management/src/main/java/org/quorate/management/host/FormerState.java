package org.quorate.management.host;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.quorate.host.Subprocess;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.posix.file.DurableFile;

/**
 * What a machine had before it joins or leaves a cluster: its tree, its key and its corosync.conf. They are renamed, which needs no room on the
 * disk, and two marks say how far that has come. So whoever finds the work broken off, by a kill or a power cut, can put all back.
 */
public final class FormerState {
    private static final Path DATABASE = ThisMachine.STATE.resolve("config.db");
    private static final Path BACKUPS = ThisMachine.STATE.resolve("backup");
    private static final int BACKUPS_KEPT = 10;

    /** Files may have been set aside. */
    private static final Path BEGUN = ThisMachine.STATE.resolve("former.begun");
    /** All have: what stands under their names is new. Without the other mark, what is set aside is no longer needed. */
    private static final Path ASIDE = ThisMachine.STATE.resolve("former.aside");

    private static final List<Path> FILES = Stream.concat(
                    Stream.of("config.db", "config.db-wal", "config.db-shm", "config.db-journal", "changes", "cluster")
                            .map(ThisMachine.STATE::resolve),
                    Stream.of("authkey", "corosync.conf", "corosync.conf.last-good", "corosync.conf.taken-back")
                            .map(ThisMachine.AUTHKEY::resolveSibling))
            .toList();

    private FormerState() {}

    /** Whether {@link #setAside} has been followed by neither {@link #restore} nor {@link #discard}. */
    public static boolean isPending() {
        return Files.exists(BEGUN);
    }

    /** Stops both services and leaves the machine with nothing. */
    public static void setAside(Operator operator) throws IOException {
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
    public static void restore() throws IOException {
        if (!isPending()) {
            return;
        }
        stopServices();
        if (Files.exists(ASIDE)) {
            for (Path file : FILES) {
                FileTrees.delete(file);
            }
            unmark(ASIDE);
        }
        for (Path file : FILES) {
            DurableFile.discardUnfinished(file);
            if (Files.exists(aside(file), LinkOption.NOFOLLOW_LINKS)) {
                // after a power cut the file system has started without it, and made a new one
                FileTrees.delete(file);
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
    public static void discard() throws IOException {
        unmark(BEGUN);
        for (Path file : FILES) {
            FileTrees.delete(aside(file));
        }
        unmark(ASIDE);
    }

    /** Without a corosync.conf the engine is left out. */
    public static void startServices() throws IOException {
        Programs.must("systemctl", "start", "pve-cluster", "corosync");
    }

    private static void stopServices() throws IOException {
        Programs.must("systemctl", "stop", "corosync", "pve-cluster");
        if (EtcPve.isMounted() || RingEngine.isRunning()) {
            throw new Refusal(
                    "can't stop pve-cluster service: a pmxcfs or corosync runs that systemd has not started; end it");
        }
    }

    /** Spec 70 §1.5, but nothing goes on without it. */
    private static void backUp(Operator operator) throws IOException {
        Files.createDirectories(
                BACKUPS, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path backup = BACKUPS.resolve("config-" + Instant.now().getEpochSecond() + ".sql.gz");
        Path unfinished = BACKUPS.resolve("unfinished");
        operator.tell("backup old database to '" + backup + "'");
        Process dump = Subprocess.builder(List.of("sqlite3", "-bail", DATABASE.toString(), ".dump"))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (FileOutputStream file = new FileOutputStream(unfinished.toFile());
                GZIPOutputStream packed = new GZIPOutputStream(file)) {
            dump.getInputStream().transferTo(packed);
            packed.finish();
            file.getFD().sync();
            if (Programs.await(dump) != 0) {
                throw new Refusal(
                        "failed to create backup of pre-join config database - sqlite3 ended with " + dump.exitValue());
            }
            moveIfThere(unfinished, backup);
        } finally {
            dump.destroy();
            Files.deleteIfExists(unfinished);
        }
        List<Path> all = FileTrees.files(BACKUPS).stream()
                .filter(file -> file.toString().matches(".*/config-[0-9]+\\.sql\\.gz") && !file.equals(backup))
                .toList();
        for (Path old : all.subList(0, Math.max(0, all.size() + 1 - BACKUPS_KEPT))) {
            operator.tell("delete old backup '" + old + "'");
            Files.delete(old);
        }
    }

    private static Path aside(Path file) {
        return file.resolveSibling(file.getFileName() + ".pvecm-former");
    }

    private static void moveIfThere(Path from, Path to) throws IOException {
        if (Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            DurableFile.syncDirectory(Objects.requireNonNull(to.getParent()));
        }
    }

    private static void mark(Path mark) throws IOException {
        FileTrees.replace(mark, "", "rw-------");
    }

    private static void unmark(Path mark) throws IOException {
        Files.deleteIfExists(mark);
        DurableFile.syncDirectory(ThisMachine.STATE);
    }
}
