package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.host.BlockDevice;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;
import org.quorate.host.OpenDescriptor;
import org.quorate.host.StorageKind;

/** Verifies that the kernel has nothing left to write to shared storage on behalf of contained services. A reset would drop that. */
final class SharedStorage {
    /** What a mount means for a service that is to stay paused. */
    enum Locality {
        LOCAL,
        /** Nothing is left to write there after {@link #settle}, unless the service has a file open. */
        SAFE_IF_UNUSED,
        UNKNOWN
    }

    private final Path root;
    private final String syncProgram;

    /** The device numbers of the file systems in which the killed processes had files open for writing. */
    private final Set<String> usedFileSystems = new HashSet<>();

    private final Set<BlockDevice> usedDevices = new HashSet<>();
    private final HungExits exits;
    private boolean usedIoUring;
    private @Nullable Snapshot beforeKill;

    /** The node's storage, with the writable mounts and the raw devices that are not known to be local. */
    private record Snapshot(NodeStorage node, List<Mount> mounts, Map<BlockDevice, Path> devices) {
        static Snapshot of(Path root) throws IOException {
            NodeStorage node = new NodeStorage(root);
            return new Snapshot(node, node.mountsThatMayBeShared(), node.rawDevicesThatMayBeShared());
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
    SharedStorage(Path root, HungExits exits) {
        this(root, exits, "sync");
    }

    SharedStorage(Path root, HungExits exits, String syncProgram) {
        this.root = root;
        this.exits = exits;
        this.syncProgram = syncProgram;
    }

    /** A node can have hundreds of guests and of disks, so one snapshot serves all services. */
    private Snapshot beforeKill() throws IOException {
        if (beforeKill == null) {
            beforeKill = Snapshot.of(root);
        }
        return beforeKill;
    }

    /** Returns the node's storage as it was before the kill. */
    NodeStorage node() throws IOException {
        return beforeKill().node();
    }

    /** Notes a device to which the kernel has written for a service, with the file system that has the file of a loop device. */
    void noteWrites(BlockDevice device, Optional<Mount> below) {
        usedDevices.add(device);
        below.ifPresent(mount -> usedFileSystems.add(mount.device()));
    }

    /** Judges each mount that a process sees. It touches none of the file systems. */
    Map<Mount, Locality> classify(String pid) throws IOException {
        NodeStorage node = beforeKill().node();
        Set<String> onHost = node.mounts().stream().map(Mount::device).collect(Collectors.toSet());
        Map<Mount, Locality> all = new LinkedHashMap<>();
        for (Mount mount : Mount.seenBy(root.resolve("proc/" + pid))) {
            StorageKind kind = node.kindOf(mount);
            // A flush does not wait for the daemon of a FUSE file system.
            boolean canSettle = mount.isFuse()
                    ? node.isUncachedFuse(mount)
                    : kind == StorageKind.SHARED && !mount.type().equals("zfs") && !node.needsUnmount(mount);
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

    /**
     * Notes the file systems and block devices that the processes of a frozen cgroup have open. It touches none of them.
     *
     * @param isInSystemCall whether one of them waits in the kernel, and may have sent a request that needs no open file
     */
    void noteOpenFiles(ControlGroup group, boolean isInSystemCall) throws IOException {
        Snapshot storage = beforeKill();
        // An exit can also hang on a mount that is read-only.
        if (storage.isAllLocal()
                && storage.node().mounts().stream().map(Mount::type).noneMatch(NodeStorage::isSharedType)) {
            return;
        }
        exits.forgetExited();
        for (String pid : group.pids()) {
            try {
                if (isInSystemCall && !exits.isNoted(pid)) {
                    noteWritableMounts(pid);
                }
                noteDescriptors(group, pid, storage);
            } catch (IOException exited) {
                // Unless an earlier attempt has seen its files, its writes may be under way on any of those that a
                // flush reaches.
                storage.mounts().stream()
                        .filter(mount -> !mount.isFuse() && !exits.isNoted(pid))
                        .forEach(mount -> usedFileSystems.add(mount.device()));
            }
        }
    }

    /**
     * A worker has only read a spool file on NFS, and is renaming it when the network fails. The kill ends its wait, but the request stays
     * in the kernel's socket, and would arrive after the takeover. No page is dirty, so only an answer from the server rules that out.
     */
    private void noteWritableMounts(String pid) throws IOException {
        Mount.seenBy(root.resolve("proc/" + pid)).stream()
                .filter(mount -> !mount.isReadOnly() && NodeStorage.isSharedType(mount.type()))
                .forEach(mount -> usedFileSystems.add(mount.device()));
    }

    /**
     * A descriptor that is read-only, such as that of an attached ISO image, has no write in flight, so its server need not answer. Dirty
     * pages from another descriptor that was closed are covered like those of all storage that is not noted.
     */
    private void noteDescriptors(ControlGroup group, String pid, Snapshot storage) throws IOException {
        Path process = root.resolve("proc/" + pid);
        List<OpenDescriptor> descriptors = OpenDescriptor.of(process);
        Set<String> mountIds = new HashSet<>();
        for (OpenDescriptor descriptor : descriptors) {
            if (descriptor.target().equals("anon_inode:[io_uring]")) {
                usedIoUring = true;
            } else if (!descriptor.isReadOnly()) {
                mountIds.add(descriptor.mountId());
                if (descriptor.target().startsWith("/dev/")) {
                    storage.node().deviceAt(descriptor.link()).ifPresent(usedDevices::add);
                }
            }
        }
        List<Mount> seen = Mount.seenBy(process);
        if (storage.mounts().stream().anyMatch(Mount::isFuse)) {
            // No flush finds what a closed file has left in a FUSE daemon, so weaker evidence of use counts there.
            Mount.containing(Files.readSymbolicLink(process.resolve("cwd")).toString(), seen)
                    .filter(Mount::isFuse)
                    .ifPresent(mount -> mountIds.add(mount.id()));
        }
        // Another mount namespace has other ids for the same file systems, except in inherited descriptors.
        Stream.concat(seen.stream(), storage.mounts().stream())
                .filter(mount -> mountIds.contains(mount.id()))
                .forEach(mount -> usedFileSystems.add(mount.device()));
        exits.note(group, pid, descriptors, storage.node());
    }

    /**
     * Waits until everything that dead processes have written has reached its server or disk. That works if only the cluster's own network
     * has failed, or if nothing is left to write and the services had nothing open there. Storage that was not noted is covered too,
     * because a process may have closed it, or died, just before.
     *
     * @throws IOException if a file system or pool that may be on a shared disk is still in use, or if the writes do not end
     */
    void settle() throws IOException {
        beforeKill = null;
        Snapshot storage = Snapshot.of(root);
        List<String> unreleased = storage.node().unreleased();
        if (!unreleased.isEmpty()) {
            throw new IOException(unreleased.getFirst());
        }
        if (storage.isAllLocal()) {
            return;
        }
        List<String> usedPoints = new ArrayList<>();
        List<String> otherPoints = new ArrayList<>();
        for (Mount mount : storage.mounts()) {
            boolean isShared = storage.node().kindOf(mount) == StorageKind.SHARED;
            boolean isUsed = usedFileSystems.contains(mount.device());
            if (isUsed && storage.node().mayWriteBack(mount)) {
                throw new IOException("the FUSE file system on " + mount.point()
                        + " is still mounted, and may send the writes of a service later");
            } else if (isShared && isUsed) {
                usedPoints.add(mount.point());
            } else if (isShared || !mount.isFuse()) {
                // The rest are mounts such as those of a desktop session, which root cannot even open.
                otherPoints.add(mount.point());
            }
        }
        awaitDirectWrites(storage.devices().keySet(), usedPoints);
        // A block device keeps its dirty pages after a close if anything else has it open.
        List<String> usedNodes = new ArrayList<>();
        List<String> otherNodes = new ArrayList<>();
        Set<String> secondaries =
                usedDevices.stream().anyMatch(device -> device.name().startsWith("drbd"))
                        ? DrbdRoles.secondaries(root)
                        : Set.of();
        storage.devices().forEach((device, node) -> {
            if (!secondaries.contains(device.name())) {
                (usedDevices.contains(device) ? usedNodes : otherNodes).add(node.toString());
            }
        });
        new CacheFlush(syncProgram, usedPoints, usedNodes).requireAnswers();
        new CacheFlush(syncProgram, otherPoints, otherNodes).requireClean();
        if (storage.mounts().stream().anyMatch(storage::isHidden)) {
            CacheFlush.everything(syncProgram);
        }
        if (storage.mounts().stream().anyMatch(mount -> mount.type().equals("fuse.rclone"))) {
            new RcloneCaches(root.resolve("proc")).requireUploaded();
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
