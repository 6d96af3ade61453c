package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * An ext4 file system on a loop device that can hang, be slow and lose power. A process of its own serves the device,
 * and removes it when the test ends or is killed. A fault delays only the users of this disk, and a {@code sync} of
 * the whole machine.
 *
 * <p>A process with its own mount namespace sees the disk only if it starts after {@link #create} or {@link #powerOn}.
 */
public final class LoopDisk implements AutoCloseable {
    /** What reaches the disk at a power cut, in addition to what was synced. */
    public enum PowerCut {
        /** Nothing does. */
        UNSYNCED_LOST,
        /** The journal does, so new files have their names and a length of zero. */
        NAMES_WITHOUT_DATA,
        /** The journal and a random half of the pages do. Kill pmxcfs first: a stopped one blocks its database. */
        TORN_FILES
    }

    /** The requests that the device has completed, including those of the journal. A sector has 512 bytes. */
    public record Counters(long sectorsRead, long sectorsWritten, long flushes) {
        public Counters since(Counters earlier) {
            return new Counters(
                    sectorsRead - earlier.sectorsRead,
                    sectorsWritten - earlier.sectorsWritten,
                    flushes - earlier.flushes);
        }

        public long bytesWritten() {
            return sectorsWritten * 512;
        }
    }

    private static final int SHUTDOWN_WITH_JOURNAL = 1;
    private static final int SHUTDOWN_WITHOUT_JOURNAL = 2;

    private final Path image;
    private final Path root;
    private Process server;
    private String device;
    private int powerCuts;

    private LoopDisk(Path image) throws IOException {
        this.image = image;
        this.root = Path.of(image + ".mnt");
        mount();
    }

    /** Creates and mounts an empty disk of 1 GiB. Its image is sparse. */
    public static LoopDisk create() {
        try {
            Path image = Files.createTempFile(Files.createDirectories(Cluster.workDirectory()), "disk", "");
            // Lazy initialization would write in the background, and so falsify the counters.
            ExternalCommand.of("mkfs.ext4", "-q", "-b4096", "-Elazy_itable_init=0", image.toString(), "1G")
                    .output();
            return new LoopDisk(image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void mount() throws IOException {
        server = new ProcessBuilder(ExternalCommand.asService(
                        List.of(CProgram.LOOP_DISK.path().toString(), image.toString(), root.toString())))
                .redirectErrorStream(true)
                .start();
        device = expect("loop[0-9]+");
    }

    private String expect(String pattern) throws IOException {
        String line = server.inputReader().readLine();
        if (line == null || !line.matches(pattern)) {
            throw new IOException("the disk at " + root + " failed: " + line);
        }
        return line;
    }

    private synchronized void send(String command, long number) {
        try {
            server.outputWriter().write(command + " " + number + "\n");
            server.outputWriter().flush();
            String _ = expect("ok");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the mount point, which stays the same across power cuts. */
    public Path root() {
        return root;
    }

    /** Returns the block device, which a mount namespace that is older than the disk can mount. */
    public Path device() {
        return Path.of("/dev", device);
    }

    /** Makes the device complete no read, write or flush until this time has passed, and returns at once. */
    public void hang(Duration atMost) {
        send("hang", atMost.toMillis());
    }

    /** Makes each read, write and flush take this time. The device serves one request at a time. */
    public void slowDown(Duration perRequest) {
        send("delay", perRequest.toMillis());
    }

    /** Ends {@link #hang} and {@link #slowDown}. */
    public void heal() {
        hang(Duration.ZERO);
        slowDown(Duration.ZERO);
    }

    /** Syncs the disk's files and removes them from the page cache. Pages that a process has mapped stay. */
    public void dropCaches() {
        send("drop", 0);
    }

    /** Returns the device's counters. Only their differences have a meaning, and none across {@link #powerOn}. */
    public Counters counters() {
        try {
            String[] fields = Files.readString(Path.of("/sys/block", device, "stat"))
                    .strip()
                    .split(" +", -1);
            return new Counters(Long.parseLong(fields[2]), Long.parseLong(fields[6]), Long.parseLong(fields[15]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Cuts the power of a disk that does not hang, so that every access fails until {@link #powerOn}. Stop its users
     * first, so that they cannot react, and kill them afterwards.
     */
    public void cutPower(PowerCut variant) {
        powerCuts++;
        if (variant == PowerCut.TORN_FILES) {
            send("tear", powerCuts);
        }
        send("shutdown", variant == PowerCut.UNSYNCED_LOST ? SHUTDOWN_WITHOUT_JOURNAL : SHUTDOWN_WITH_JOURNAL);
    }

    /** Mounts what has survived {@link #cutPower}. It uses a copy, because an open file keeps the old device alive. */
    public void powerOn() {
        Path copy = Path.of(image + ".copy");
        ExternalCommand.of("cp", "--sparse=always", image.toString(), copy.toString())
                .output();
        close();
        try {
            Files.move(copy, image);
            mount();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends all faults and removes the disk. Its users may still be running. */
    @Override
    public void close() {
        try {
            server.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Deadline.seconds(20).await("the removal of " + root, () -> !server.isAlive());
    }
}
