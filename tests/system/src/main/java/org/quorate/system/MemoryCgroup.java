package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A control group that limits memory, including the page cache and the kernel's own objects. It lies below the group of this process.
 *
 * @param isUnified whether it belongs to cgroup v2
 */
record MemoryCgroup(Path directory, boolean isUnified) {
    /**
     * Creates the group without swap.
     *
     * @throws IOException also if the memory controller is not enabled below this process's group
     */
    static MemoryCgroup create(String name, long bytes) throws IOException {
        Optional<String> legacy = ownGroup("memory");
        MemoryCgroup group = legacy.isPresent()
                ? new MemoryCgroup(Path.of("/sys/fs/cgroup/memory", legacy.get(), name), false)
                : new MemoryCgroup(Path.of("/sys/fs/cgroup", ownGroup("").orElseThrow(), name), true);
        Files.createDirectories(group.directory);
        group.set(group.isUnified ? "memory.max" : "memory.limit_in_bytes", bytes);
        String swap = group.isUnified ? "memory.swap.max" : "memory.memsw.limit_in_bytes";
        if (Files.exists(group.directory.resolve(swap))) {
            group.set(swap, group.isUnified ? 0 : bytes);
        }
        return group;
    }

    private static Optional<String> ownGroup(String controller) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(parts -> parts[1].equals(controller))
                .map(parts -> parts[2])
                .findFirst();
    }

    private void set(String file, long value) throws IOException {
        Files.writeString(directory.resolve(file), Long.toString(value));
    }

    void add(long pid) throws IOException {
        set("cgroup.procs", pid);
    }

    /** Moves all processes to the parent group, and removes this one. */
    void dissolve() throws IOException {
        for (String pid : Files.readAllLines(directory.resolve("cgroup.procs"))) {
            Files.writeString(directory.resolveSibling("cgroup.procs"), pid);
        }
        Files.delete(directory);
    }

    long peakBytes() throws IOException {
        return Long.parseLong(
                Files.readString(directory.resolve(isUnified ? "memory.peak" : "memory.max_usage_in_bytes"))
                        .strip());
    }

    /** Returns the number of processes that the kernel has killed for lack of memory. */
    long kills() throws IOException {
        return count(isUnified ? "memory.events" : "memory.oom_control", "oom_kill");
    }

    /** Returns the bytes that the kernel cannot reclaim without swap: anonymous and shared memory. */
    long unreclaimableBytes() throws IOException {
        return count("memory.stat", isUnified ? "anon" : "total_rss")
                + count("memory.stat", isUnified ? "shmem" : "total_shmem");
    }

    private long count(String file, String key) throws IOException {
        return Files.readAllLines(directory.resolve(file)).stream()
                .filter(line -> line.startsWith(key + ' '))
                .mapToLong(line -> Long.parseLong(line.substring(key.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new IOException(directory.resolve(file) + " has no line " + key));
    }
}
