package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.host.BlockDevice;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;
import org.quorate.host.StorageKind;

/** Verifies that the kernel has nothing left to write to shared storage on behalf of contained services. A reset would drop that. */
final class SharedStorage {
    /** The places of FUSE file systems that cache no writes: pmxcfs, and those that imitate files of the kernel. */
    private static final Pattern UNCACHED_FUSE =
            Pattern.compile("/etc/pve|/var/lib/lxcfs|/(proc|sys)/.*|/dev/watchdog");

    private static final String MOUNT_ID = "mnt_id:\t";

    /** What a mount means for a service that is to stay paused. */
    enum Locality {
        LOCAL,
        /** Nothing is left to write there after {@link #settle}, unless the service has a file open. */
        SAFE_IF_UNUSED,
        UNKNOWN
    }

    private final Path root;
    private final String syncProgram;

    /** The device numbers of the file systems in which the killed processes had files open. */
    private final Set<String> usedFileSystems = new HashSet<>();

    private final Set<BlockDevice> usedDevices = new HashSet<>();
    private boolean usedIoUring;
    private @Nullable Snapshot beforeKill;

    /** The node's storage, with the writable mounts and the raw devices that are not known to be local. */
    private record Snapshot(NodeStorage node, List<Mount> mounts, Map<BlockDevice, Path> devices) {
        static Snapshot of(Path root) throws IOException {
            NodeStorage node = new NodeStorage(root);
            List<Mount> mounts = new ArrayList<>();
            for (Mount mount : node.mounts()) {
                // No other node can use a ZFS pool while it is imported here, so a flush would protect nothing.
                if (mount.isWritable()
                        && !isUncached(mount)
                        && !mount.type().equals("zfs")
                        && node.kindOf(mount) != StorageKind.LOCAL) {
                    mounts.add(mount);
                }
            }
            return new Snapshot(node, mounts, node.rawDevicesThatMayBeShared());
        }

        /** Returns whether another file system is mounted over this one, so that its path leads elsewhere. */
        boolean isHidden(Mount mount) {
            return Mount.containing(mount.point(), node.mounts())
                    .filter(top -> top.device().equals(mount.device()))
                    .isEmpty();
        }

        boolean isAllLocal() {
            return mounts.isEmpty() && devices.isEmpty();
        }
    }

    /** Examines the machine whose /proc, /sys, /dev and /etc are below this directory. */
    SharedStorage(Path root) {
        this(root, "sync");
    }

    SharedStorage(Path root, String syncProgram) {
        this.root = root;
        this.syncProgram = syncProgram;
    }

    /** A node can have hundreds of guests and of disks, so one snapshot serves all services. */
    private Snapshot beforeKill() throws IOException {
        if (beforeKill == null) {
            beforeKill = Snapshot.of(root);
        }
        return beforeKill;
    }

    private static boolean isFuse(Mount mount) {
        return mount.type().startsWith("fuse");
    }

    private static boolean isUncached(Mount mount) {
        return isFuse(mount) && UNCACHED_FUSE.matcher(mount.point()).matches();
    }

    /** Judges each mount that a process sees. It touches none of the file systems. */
    Map<Mount, Locality> classify(String pid) throws IOException {
        NodeStorage node = beforeKill().node();
        Set<String> onHost = node.mounts().stream().map(Mount::device).collect(Collectors.toSet());
        Map<Mount, Locality> all = new LinkedHashMap<>();
        for (Mount mount : Mount.seenBy(root.resolve("proc/" + pid))) {
            StorageKind kind = node.kindOf(mount);
            // A flush does not wait for the daemon of a FUSE file system.
            boolean canSettle =
                    isFuse(mount) ? isUncached(mount) : kind == StorageKind.SHARED && !node.needsUnmount(mount);
            if (kind == StorageKind.LOCAL) {
                all.put(mount, Locality.LOCAL);
            } else if (onHost.contains(mount.device()) && (canSettle || !mount.isWritable())) {
                all.put(mount, Locality.SAFE_IF_UNUSED);
            } else {
                all.put(mount, Locality.UNKNOWN);
            }
        }
        return all;
    }

    /** Notes the file systems and block devices that these frozen processes have open. It touches none of them. */
    void noteOpenFiles(List<String> pids) throws IOException {
        Snapshot storage = beforeKill();
        for (String pid : storage.isAllLocal() ? List.<String>of() : pids) {
            try {
                noteDescriptors(root.resolve("proc/" + pid), storage);
            } catch (IOException exited) {
                // Its writes may still be under way, on any of them.
                storage.mounts().forEach(mount -> usedFileSystems.add(mount.device()));
            }
        }
    }

    private void noteDescriptors(Path process, Snapshot storage) throws IOException {
        Set<String> lines = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                String target = Files.readSymbolicLink(descriptor).toString();
                if (target.equals("anon_inode:[io_uring]")) {
                    usedIoUring = true;
                } else if (target.startsWith("/dev/")) {
                    storage.node().deviceAt(descriptor).ifPresent(usedDevices::add);
                } else if (target.startsWith("/") && !storage.mounts().isEmpty()) {
                    lines.addAll(Files.readAllLines(process.resolve("fdinfo/" + descriptor.getFileName()), ISO_8859_1));
                }
            }
        }
        // Another mount namespace has other ids for the same file systems, except in inherited descriptors.
        Stream.concat(Mount.seenBy(process).stream(), storage.mounts().stream())
                .filter(mount -> lines.contains(MOUNT_ID + mount.id()))
                .forEach(mount -> usedFileSystems.add(mount.device()));
    }

    /**
     * Waits until everything that dead processes have written has reached its server or disk. That works if only the cluster's own network
     * has failed, or if nothing is left to write and the services had nothing open there. Storage that was not noted is covered too,
     * because a process may have closed it, or died, just before.
     *
     * @throws IOException if a file system that may be on a shared disk is still mounted, or if the writes do not end
     */
    void settle() throws IOException {
        beforeKill = null;
        Snapshot storage = Snapshot.of(root);
        if (storage.isAllLocal()) {
            return;
        }
        List<String> usedPoints = new ArrayList<>();
        List<String> otherPoints = new ArrayList<>();
        for (Mount mount : storage.mounts()) {
            if (storage.node().needsUnmount(mount)) {
                throw new IOException(mount.source() + " is still mounted on " + mount.point()
                        + ", and may be a shared disk; if only this node uses it, add it to /etc/fstab");
            }
            boolean isShared = storage.node().kindOf(mount) == StorageKind.SHARED;
            boolean isUsed = usedFileSystems.contains(mount.device());
            if (isShared && isUsed) {
                usedPoints.add(mount.point());
            } else if (isShared || isUsed || !isFuse(mount)) {
                // The rest are mounts such as those of a desktop session, which root cannot even open.
                otherPoints.add(mount.point());
            }
        }
        awaitDirectWrites(storage.devices().keySet(), usedPoints);
        // A block device keeps its dirty pages after a close if anything else has it open.
        List<String> usedNodes = new ArrayList<>();
        List<String> otherNodes = new ArrayList<>();
        storage.devices()
                .forEach(
                        (device, node) -> (usedDevices.contains(device) ? usedNodes : otherNodes).add(node.toString()));
        new CacheFlush(syncProgram, usedPoints, usedNodes).requireAnswers();
        new CacheFlush(syncProgram, otherPoints, otherNodes).requireClean();
        if (storage.mounts().stream().anyMatch(storage::isHidden)) {
            CacheFlush.everything(syncProgram);
        }
    }

    /** The counters are the weaker evidence: they miss requests that wait for a lost path, and include those of other processes. */
    private void awaitDirectWrites(Set<BlockDevice> devices, List<String> usedPoints) throws IOException {
        IoUringTeardown rings = new IoUringTeardown(root.resolve("proc"));
        boolean seesRings = rings.isObservable();
        if (seesRings) {
            rings.await();
        } else if (usedIoUring && !usedPoints.isEmpty()) {
            throw new IOException("this kernel does not show whether io_uring requests for " + usedPoints.getFirst()
                    + " are still in flight");
        }
        for (BlockDevice device : devices) {
            boolean isUsed = usedDevices.contains(device);
            if (isUsed && usedIoUring && !seesRings) {
                WritesInFlight.awaitIdle(device);
            } else if (isUsed || !seesRings) {
                WritesInFlight.awaitProgress(device);
            }
        }
    }
}
