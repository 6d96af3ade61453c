package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Describes the imported ZFS pools. No method waits for long, even if a pool is suspended. */
record ZfsPools(Path root) {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    /** The column of a kstat's first line that has the time of its creation, in nanoseconds since the boot. */
    private static final int CREATION_TIME = 5;

    private Path statistics() {
        return root.resolve("proc/spl/kstat/zfs");
    }

    /** Returns the names of the pools, also of those that have nothing mounted. */
    List<String> imported() throws IOException {
        // A machine that is a container sees its host's pools, which none of its services can import.
        if (Files.exists(root.resolve("run/systemd/container")) && !Files.exists(root.resolve("dev/zfs"))) {
            return List.of();
        }
        return KernelFiles.list(statistics()).stream()
                .filter(Files::isDirectory)
                .map(pool -> String.valueOf(pool.getFileName()))
                // The kernel uses such names for pools at which it only takes a look.
                .filter(pool -> !pool.startsWith("$"))
                .toList();
    }

    /**
     * Returns the paths of a pool's disks and files. The kernel shows them in no file, and zpool can hang on a suspended pool.
     *
     * @throws IOException if zpool does not list them in time
     */
    List<String> members(String pool) throws IOException {
        List<String> members = output("sbin/zpool", "list", "-vHPL", pool)
                .lines()
                .map(line -> line.strip().split("\t", 2)[0])
                .filter(name -> name.startsWith("/"))
                .toList();
        if (members.isEmpty()) {
            throw new IOException("zpool lists no disks");
        }
        return members;
    }

    /**
     * Returns whether every boot imports the pool. An entry in the cache file is not enough, because a plain {@code zpool import} makes
     * one too, also when a service runs it for a takeover. The present import must therefore stem from the boot.
     */
    boolean isImportedAtBoot(String pool) throws IOException {
        // Proxmox VE enables this unit for the pools that it creates.
        String unit = "zfs-import@" + pool.replace("-", "\\x2d") + ".service";
        if (Files.isSymbolicLink(root.resolve("etc/systemd/system/zfs-import.target.wants/" + unit))) {
            return true;
        }
        // In the cache file, a name follows its length.
        if (!KernelFiles.attribute(root.resolve("etc/zfs/zpool.cache")).contains("\0" + (char) pool.length() + pool)) {
            return false;
        }
        String[] header =
                KernelFiles.attribute(statistics().resolve(pool + "/iostats")).split("\\s+", -1);
        String bootMicros = output(
                        "bin/systemctl",
                        "show",
                        "--value",
                        "--property=ActiveEnterTimestampMonotonic",
                        "zfs-import.target")
                .strip();
        return header.length > CREATION_TIME
                && (header[CREATION_TIME] + ' ' + bootMicros).matches("\\d{1,18} \\d{1,18}")
                && Long.parseLong(header[CREATION_TIME]) / 1000 < Long.parseLong(bootMicros);
    }

    private String output(String program, String... arguments) throws IOException {
        List<String> words = Stream.concat(Stream.of(root.resolve(program).toString()), Stream.of(arguments))
                .toList();
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(words), new byte[0], ANSWER_TIME);
        if (result.status() != 0) {
            throw new IOException(words.getFirst() + " has failed: " + result.errors());
        }
        return new String(result.output(), ISO_8859_1);
    }

    /** Returns whether a disk such as {@code zd16} is a volume of the pool. */
    boolean hasVolume(String pool, BlockDevice disk) throws IOException {
        Path links = root.resolve("dev/zvol").resolve(pool);
        try (Stream<Path> entries = Files.isDirectory(links) ? Files.walk(links) : Stream.empty()) {
            for (Path link : entries.filter(Files::isSymbolicLink).toList()) {
                if (Files.readSymbolicLink(link).endsWith(disk.name())) {
                    return true;
                }
            }
            return false;
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + links, e);
        }
    }
}
