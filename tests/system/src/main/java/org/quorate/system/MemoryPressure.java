package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Puts running processes into a small cgroup, which a program keeps full of dirty pages, as a backup does. Each page
 * that they allocate must then be reclaimed first. The pages that they already have stay charged to their former group.
 */
public final class MemoryPressure implements Closeable {
    private static final long LIMIT_BYTES = 96 << 20;

    /** Pages stay dirty only if the disk is slower than the program. */
    private static final Duration DISK_DELAY = Duration.ofMillis(20);

    /** The loop ends when the disk is removed, and so does not outlive a killed test. */
    private static final String FILL =
            "echo $$ >\"$0/cgroup.procs\" && while dd if=/dev/zero of=\"$1\" bs=1M count=300 conv=notrunc,nocreat; do :; done";

    private final MemoryCgroup group;
    private final LoopDisk disk;
    private final Path file;
    private final Process filler;

    /** Begins the pressure. Only one can exist in a JVM at a time. */
    public MemoryPressure(LoopDisk disk, List<Long> pids) throws IOException {
        this.disk = disk;
        group = MemoryCgroup.create("pressure" + ProcessHandle.current().pid(), LIMIT_BYTES);
        for (long pid : pids) {
            group.add(pid);
        }
        file = Files.createFile(disk.root().resolve("filler"));
        disk.slowDown(DISK_DELAY);
        filler = new ProcessBuilder("sh", "-c", FILL, group.directory().toString(), file.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Ends the pressure. Fails if the limit was never reached, or if the kernel has killed a process. */
    @Override
    public void close() throws IOException {
        disk.heal();
        Files.delete(file);
        Deadline.seconds(20).await("the filler to exit", () -> !filler.isAlive());
        boolean wasFull = group.peakBytes() > LIMIT_BYTES * 0.95;
        long kills = group.kills();
        group.dissolve();
        if (!wasFull || kills > 0) {
            throw new AssertionError(wasFull ? "the kernel killed " + kills + " processes" : "memory was never short");
        }
    }
}
