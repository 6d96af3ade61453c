package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.guest.GuestProcesses.Qemu;
import org.quorate.ha.spi.GuestActivity;

/**
 * Looks for what else than a hang could make a guest fail its check. Whatever it cannot find out is such a reason.
 *
 * @param root the directory that has {@code proc} and {@code sys}
 */
record RestartBrakes(GuestFiles files, ProxmoxPerl perl, GuestProcesses processes, GuestVolumes volumes, Path root) {
    /** In every other status, somebody has paused the VM, or QEMU waits for its storage or for a migration. */
    private static final Set<String> RESTARTABLE = Set.of("running", "guest-panicked", "internal-error");

    private static final Pattern DISK_BYTES =
            Pattern.compile("^(?:read|write)_bytes: ([0-9]{1,18})$", Pattern.MULTILINE);

    /**
     * Returns the guest's activity, and tests its storage if it has done no I/O.
     *
     * @param countsPackets whether what a VM sends is I/O too. With a check over the network, the refusals of that check would be.
     */
    GuestActivity examine(String sid, boolean countsPackets, long formerIo) {
        try {
            GuestActivity activity = sample(sid, countsPackets);
            if (!activity.isStillSince(formerIo)) {
                return activity;
            }
            Optional<String> problem = volumes.problem(sid, files.read(sid).orElse(""));
            // The storage may have returned during the test, and the guest with it.
            return problem.isPresent()
                    ? new GuestActivity("its storage is unreachable: " + problem.get(), formerIo)
                    : sample(sid, countsPackets);
        } catch (IOException | UncheckedIOException | DirectoryIteratorException e) {
            return GuestActivity.braked("its I/O cannot be seen: " + e.getMessage());
        }
    }

    private GuestActivity sample(String sid, boolean countsPackets) throws IOException {
        String id = ServiceIds.name(sid);
        String lock =
                GuestFiles.lockIn(files.read(sid).orElseThrow(() -> new IOException("its file has left this node")));
        if (!lock.isEmpty()) {
            return GuestActivity.braked("it has the lock '" + lock + "'");
        }
        // A backup of several guests locks each when its turn comes.
        if (processes.tasks().has(task -> task.mayHold(id, ""))) {
            return GuestActivity.braked("a task of Proxmox VE may be working on it");
        }
        return GuestDriver.isVm(sid) ? sampleVm(id, countsPackets) : sampleContainer(id);
    }

    private GuestActivity sampleVm(String id, boolean countsPackets) throws IOException {
        Qemu qemu = processes.qemu(id).orElseThrow(() -> new IOException("it does not run"));
        ProxmoxPerl.QemuActivity activity = perl.qemuActivity(id);
        if (!RESTARTABLE.contains(activity.status())) {
            return GuestActivity.braked("QEMU has the status '" + activity.status() + "'");
        }
        return unlessWaiting(List.of(qemu.pid()), activity.operations() + (countsPackets ? sentPackets(id) : 0));
    }

    /** What the VM sends is what its tap devices receive. */
    private long sentPackets(String id) throws IOException {
        long packets = 0;
        try (DirectoryStream<Path> taps = Files.newDirectoryStream(root.resolve("sys/class/net"), "tap" + id + "i*")) {
            for (Path tap : taps) {
                packets += Long.parseLong(
                        Files.readString(tap.resolve("statistics/rx_packets")).strip());
            }
        }
        return packets;
    }

    /** The processes are asked, because the cgroup's own counters miss the I/O on NFS and ZFS. */
    private GuestActivity sampleContainer(String id) throws IOException {
        Path top = root.resolve("sys/fs/cgroup/lxc/" + id);
        List<Long> pids = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(top)) {
            for (Path group : paths.filter(Files::isDirectory).toList()) {
                if (Files.readAllLines(group.resolve("cgroup.events")).contains("frozen 1")) {
                    return GuestActivity.braked("it is paused");
                }
                Files.readAllLines(group.resolve("cgroup.procs")).forEach(pid -> pids.add(Long.valueOf(pid)));
            }
        }
        long bytes = 0;
        for (long pid : pids) {
            bytes += DISK_BYTES
                    .matcher(readOfProcess(root.resolve("proc/" + pid + "/io")))
                    .results()
                    .mapToLong(line -> Long.parseLong(line.group(1)))
                    .sum();
        }
        return unlessWaiting(pids, bytes);
    }

    /** The counters show only I/O that has ended. A thread in an uninterruptible sleep most likely waits for storage. */
    private GuestActivity unlessWaiting(List<Long> pids, long io) throws IOException {
        for (long pid : pids) {
            Path tasks = root.resolve("proc/" + pid + "/task");
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
                for (Path thread : threads) {
                    String stat = readOfProcess(thread.resolve("stat"));
                    if (stat.startsWith(") D ", stat.lastIndexOf(')'))) {
                        return GuestActivity.braked(
                                "its process " + pid + " waits for the kernel, probably for its storage");
                    }
                }
            } catch (IOException e) {
                if (Files.exists(tasks)) {
                    throw e;
                }
            }
        }
        return new GuestActivity("", io);
    }

    /** Returns an empty text if the process or thread has exited meanwhile. */
    private static String readOfProcess(Path file) throws IOException {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw e;
            }
            return "";
        }
    }
}
