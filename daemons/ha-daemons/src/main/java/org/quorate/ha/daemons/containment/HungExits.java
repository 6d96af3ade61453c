package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.host.BlockDevice;
import org.quorate.host.KernelFiles;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;
import org.quorate.host.OpenDescriptor;
import org.quorate.host.ProcStat;
import org.quorate.host.StorageKind;

/**
 * Decides whether a killed QEMU is harmless although its exit does not end. QEMU locks an attached ISO image, and its exit waits until the
 * NFS server has released that lock. Its other files may stay open meanwhile. An io_uring instance among them hides its requests from
 * {@link IoUringTeardown}, so the process must have had nothing open through which the kernel could write to shared storage.
 */
final class HungExits {
    /** This omits the devices for passthrough and RDMA, which go on working until they are closed. */
    private static final Pattern HARMLESS =
            Pattern.compile("/memfd:.*|/dev/(null|zero|u?random|kvm|net/tun|vhost-net|ptmx|(pts|shm|hugepages)/.*)");

    private final Path proc;
    private final Map<String, Boolean> writesOnlyLocally = new HashMap<>();

    HungExits(Path proc) {
        this.proc = proc;
    }

    /** Returns whether every thread of a process is in its exit. */
    static boolean isExiting(Path process) throws IOException {
        List<Path> threads = KernelFiles.list(process.resolve("task"));
        for (Path thread : threads) {
            if (!ProcStat.read(thread).map(ProcStat::isExiting).orElse(true)) {
                return false;
            }
        }
        return !threads.isEmpty();
    }

    /** Takes note of what a frozen process has open. Only the first look counts, because a process loses its descriptors in its exit. */
    void note(String pid, List<OpenDescriptor> descriptors, NodeStorage node) throws IOException {
        if (isNoted(pid)
                || ProcStat.read(proc.resolve(pid)).map(ProcStat::isExiting).orElse(true)) {
            return;
        }
        boolean isLocal = true;
        for (OpenDescriptor descriptor : descriptors) {
            isLocal &= descriptor.isReadOnly() || isLocal(descriptor, node);
        }
        writesOnlyLocally.put(pid, isLocal);
    }

    boolean isNoted(String pid) {
        return writesOnlyLocally.containsKey(pid);
    }

    /** A socket counts as local, because the guard aborts the connections before the kill. */
    private static boolean isLocal(OpenDescriptor descriptor, NodeStorage node) throws IOException {
        String target = descriptor.target();
        if (!target.startsWith("/") || HARMLESS.matcher(target).matches()) {
            return true;
        }
        if (target.startsWith("/dev/")) {
            Optional<BlockDevice> device = node.deviceAt(descriptor.link());
            return device.isPresent() && node.kindOf(device.get()) == StorageKind.LOCAL;
        }
        Optional<Mount> mount = node.mounts().stream()
                .filter(each -> each.id().equals(descriptor.mountId()))
                .findFirst();
        return mount.isPresent() && node.kindOf(mount.get()) == StorageKind.LOCAL;
    }

    /** Returns whether these processes, which keep a cgroup populated, can no longer write to shared storage. */
    boolean areHarmless(List<String> pids) throws IOException {
        for (String pid : pids) {
            if (!writesOnlyLocally.getOrDefault(pid, false) || !isExiting(proc.resolve(pid))) {
                return false;
            }
        }
        return !pids.isEmpty();
    }
}
