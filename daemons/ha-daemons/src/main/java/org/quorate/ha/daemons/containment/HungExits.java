package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 *
 * <p>The notes outlast a containment, because the next one finds the same QEMU still in its exit. One thread uses them.
 */
final class HungExits {
    /** This omits the devices for passthrough and RDMA, which go on working until they are closed. */
    private static final Pattern HARMLESS =
            Pattern.compile("/memfd:.*|/dev/(null|zero|u?random|kvm|net/tun|vhost-net|ptmx|(pts|shm|hugepages)/.*)");

    /** @param isHarmless whether the process only read from storage that may be shared, and wrote only locally */
    private record Note(ControlGroup group, long startTicks, boolean isHarmless) {}

    private final Path proc;
    private final Map<String, Note> notes = new HashMap<>();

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
    void note(ControlGroup group, String pid, List<OpenDescriptor> descriptors, NodeStorage node) throws IOException {
        ProcStat stat = ProcStat.read(proc.resolve(pid)).orElse(null);
        if (isNoted(pid) || stat == null || stat.isExiting()) {
            return;
        }
        List<OpenDescriptor> remote = new ArrayList<>();
        for (OpenDescriptor descriptor : descriptors) {
            if (!isLocal(descriptor, node)) {
                remote.add(descriptor);
            }
        }
        // Without an image, nothing explains a hang. A swtpm in its exit must not vouch for a QEMU that has died
        // unobserved.
        boolean isHarmless = !remote.isEmpty() && remote.stream().allMatch(OpenDescriptor::isReadOnly);
        notes.put(pid, new Note(group, stat.startTicks(), isHarmless));
    }

    boolean isNoted(String pid) {
        return notes.containsKey(pid);
    }

    /** Drops the notes of the processes that have finished their exit. Another process may have the id by now. */
    void forgetExited() throws IOException {
        for (Map.Entry<String, Note> note : Map.copyOf(notes).entrySet()) {
            Path process = proc.resolve(note.getKey());
            if (ProcStat.read(process)
                    .filter(stat -> stat.startTicks() == note.getValue().startTicks())
                    .filter(stat -> !stat.hasExited() || stat.threadCount() > 1)
                    .isEmpty()) {
                notes.remove(note.getKey());
            }
        }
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

    /**
     * Returns whether the processes that keep a cgroup populated can no longer write to shared storage. The thread that hangs is rarely
     * the leader, and the kernel omits a process from {@code cgroup.procs} once its leader has exited and the other threads are exiting.
     */
    boolean areHarmless(ControlGroup group) throws IOException {
        forgetExited();
        Set<String> pids = new HashSet<>(group.pids());
        notes.entrySet().stream()
                .filter(note -> note.getValue().group().equals(group))
                .forEach(note -> pids.add(note.getKey()));
        for (String pid : pids) {
            Note note = notes.get(pid);
            if (note == null || !note.isHarmless() || !isExiting(proc.resolve(pid))) {
                return false;
            }
        }
        return !pids.isEmpty();
    }
}
