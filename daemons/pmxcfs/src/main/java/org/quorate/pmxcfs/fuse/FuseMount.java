package org.quorate.pmxcfs.fuse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.host.Mount;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.Owner;
import org.quorate.posix.Errno;
import org.quorate.posix.file.FuseDevice;
import org.quorate.posix.file.MountTableWatch;
import org.quorate.posix.file.Unmounter;
import org.quorate.posix.process.UnixAccounts;

/** A directory at which the file system is mounted. */
public final class FuseMount implements AutoCloseable {
    /** The maximum number of hidden names that the warning about a non-empty mount point lists. */
    private static final int NAMES_SHOWN = 8;

    private static final Path DEVICE = Path.of("/dev/fuse");
    private static final String HELPER = "fusermount3";

    /**
     * The paths of libfuse in the distributions. The name without a version number belongs to the development package.
     */
    private static final List<String> LIBRARIES = Stream.of(
                    // A machine may also have the libraries of another architecture.
                    System.getProperty("os.arch").equals("amd64")
                            ? "/usr/lib/x86_64-linux-gnu"
                            : "/usr/lib/aarch64-linux-gnu",
                    "/usr/lib64",
                    "/usr/lib")
            .flatMap(directory -> Stream.of(directory + "/libfuse3.so.3", directory + "/libfuse3.so.4"))
            .toList();

    private final Path directory;
    private final FuseSession session;
    private final LogSink log;
    private final MountTableWatch table = new MountTableWatch();
    private boolean isKnownToBeMounted;

    private FuseMount(Path directory, FuseSession session, LogSink log) {
        this.directory = directory;
        this.session = session;
        this.log = log;
    }

    private static boolean isHelperThere() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(place -> Files.isExecutable(Path.of(place, HELPER)));
    }

    /** Returns why this process cannot mount anything on this machine, or an empty string if it can. */
    public static String obstacle() {
        if (LIBRARIES.stream().noneMatch(library -> Files.exists(Path.of(library)))) {
            return "libfuse 3 is not installed: install the package libfuse3-3 (or fuse3)";
        }
        if (!Files.exists(DEVICE)) {
            return DEVICE + " is missing: load the kernel module fuse, or give the container the device";
        }
        if (!Files.isWritable(DEVICE)) {
            return DEVICE + " cannot be opened by this user: run 'chmod 666 " + DEVICE + "'";
        }
        if (UnixAccounts.effectiveUser() != Owner.ROOT && !isHelperThere()) {
            return HELPER + " is not installed, and without it only root can mount: install the package fuse3";
        }
        if (UnixAccounts.effectiveUser() != Owner.ROOT && mayGainNoPrivileges()) {
            return HELPER + " cannot gain privileges here (NoNewPrivs in /proc/self/status), so only root can mount";
        }
        return "";
    }

    private static boolean mayGainNoPrivileges() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.anyMatch(line -> line.matches("NoNewPrivs:\\s*1"));
        } catch (IOException | UncheckedIOException unknown) {
            // The mount attempt itself will then report the problem.
            return false;
        }
    }

    /**
     * Mounts the file system. A stale mount of a killed process is removed first, and the directory is created if it is
     * missing.
     *
     * @throws MountException if mounting is not possible
     */
    public static FuseMount at(Path directory, MountedFiles files, LogSink log) throws MountException {
        String obstacle = obstacle();
        if (!obstacle.isEmpty()) {
            throw new MountException("fuse_mount error: " + obstacle);
        }
        Path place = prepare(directory.toAbsolutePath().normalize(), files, log);
        Path library = LIBRARIES.stream()
                .map(Path::of)
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        String options = "default_permissions," + forOthers(files) + "fsname=" + DEVICE;
        try {
            FuseDevice device = FuseDevice.mount(library, place, options, FuseReplies.MOST_BYTES);
            FuseSession session = new FuseSession(device, files, text -> log.log(Domain.MAIN, Level.CRIT, text));
            return new FuseMount(place, session.start(), log);
        } catch (IOException e) {
            throw new MountException("fuse_mount error: cannot mount at " + place + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the option that admits other users. Only root may use it, unless {@code fuse.conf} has
     * {@code user_allow_other}.
     */
    private static String forOthers(MountedFiles files) {
        return files.owner().user() == Owner.ROOT ? "allow_other," : "";
    }

    private static Path prepare(Path directory, MountedFiles files, LogSink log) throws MountException {
        try {
            if (takeAwayStale(directory)) {
                log.log(Domain.MAIN, Level.NOTICE, "removed the stale mount of a killed process at " + directory);
            }
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
            }
            String hidden = Files.isReadable(directory) ? whatIsIn(directory) : "";
            files.setHiddenEntries(hidden);
            if (!hidden.isEmpty()) {
                log.log(
                        Domain.MAIN,
                        Level.WARNING,
                        directory + " is not empty; the mount hides these entries but does not delete them: " + hidden);
            }
            return directory.toRealPath();
        } catch (IOException e) {
            throw new MountException(
                    "fuse_mount error: " + directory + " cannot be used as the mount point: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the first names in a directory and the number of remaining ones, or an empty string if the directory is
     * empty.
     */
    private static String whatIsIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            List<String> names = all.map(each -> each.getFileName() + (Files.isDirectory(each) ? "/" : ""))
                    .sorted()
                    .toList();
            String first = String.join(", ", names.subList(0, Math.min(NAMES_SHOWN, names.size())));
            return names.size() > NAMES_SHOWN ? first + " and " + (names.size() - NAMES_SHOWN) + " more" : first;
        }
    }

    /**
     * Removes the stale mount of a killed process, and returns whether there was one.
     *
     * @throws MountException if the mounted file system is alive or cannot be unmounted
     */
    public static boolean takeAwayStale(Path directory) throws IOException, MountException {
        String type = typeAt(directory);
        if (type == null) {
            return false;
        }
        if (isAnswering(directory)) {
            throw new MountException("fuse_mount error: another file system of type " + type + " is mounted at "
                    + directory + " and is responding: unmount it, or choose another directory");
        }
        int error = unmount(directory);
        if (error != 0) {
            throw new MountException("fuse_mount error: the stale mount of a killed process at " + directory
                    + " cannot be unmounted (error " + error + "): run 'umount -l " + directory + "'");
        }
        return true;
    }

    /** Unmounts an unresponsive mount, and returns 0 or the error number. */
    private static int unmount(Path directory) {
        int error = Unmounter.force(directory);
        if (error != 0) {
            error = Unmounter.detach(directory);
        }
        return error != 0 && isUnmountedByHelper(directory) ? 0 : error;
    }

    /** Unmounts with the privileged helper, which unprivileged users need for their own mounts. */
    private static boolean isUnmountedByHelper(Path directory) {
        try {
            Process helper = new ProcessBuilder(HELPER, "-u", "-z", "-q", directory.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return helper.waitFor() == 0;
        } catch (IOException missing) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Returns whether the file system there is alive. Attributes would not show that, because the kernel caches them.
     */
    private static boolean isAnswering(Path directory) {
        try {
            return Files.getFileStore(directory).getTotalSpace() >= 0;
        } catch (IOException dead) {
            return false;
        }
    }

    /** Returns the mount point. */
    public Path directory() {
        return directory;
    }

    /** Returns whether the file system is still mounted. Any sufficiently privileged user may unmount it. */
    public synchronized boolean isMounted() {
        try {
            if (table.mayHaveChanged() || !isKnownToBeMounted) {
                isKnownToBeMounted = typeAt(directory) != null;
            }
            return isKnownToBeMounted;
        } catch (IOException e) {
            isKnownToBeMounted = false;
            log.log(Domain.MAIN, Level.WARNING, "cannot read the mount table: " + e.getMessage());
            return true;
        }
    }

    /** Unmounts even if the mount is in use. Its users get errors from then on. */
    @Override
    public void close() {
        session.close();
        synchronized (this) {
            table.close();
        }
        // A file system that responds there now belongs to another process.
        int error = isMounted() && !isAnswering(directory) ? unmount(directory) : 0;
        if (error != 0) {
            log.log(Domain.MAIN, Level.WARNING, directory + " cannot be unmounted: " + Errno.text(error));
        }
    }

    /** Returns the type of the topmost file system at a directory, or null if that is not a mount point. */
    private static @Nullable String typeAt(Path directory) throws IOException {
        return Mount.containing(directory.toString(), Mount.seenBy(Path.of("/proc/self")))
                .filter(mount -> mount.point().equals(directory.toString()))
                .map(Mount::type)
                .orElse(null);
    }
}
