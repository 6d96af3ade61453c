package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides the {@link StorageKind} of this machine's file systems and block devices, from the mounts that it had at one moment. It never
 * touches any of them, because that could hang. The methods throw {@link IOException} if /proc, /sys or /etc cannot be read.
 */
public final class NodeStorage {
    private static final Pattern SHARED_TYPE =
            Pattern.compile("nfs4?|cifs|smb3|ceph|afs|9p|virtiofs|lustre|beegfs|gpfs|gfs2|ocfs2|glusterfs"
                    + "|fuse\\.(glusterfs|ceph.*|sshfs|s3fs|rclone|juicefs|mfs)");

    /** File systems in memory, images, and overlays, whose layers are mounts of their own. */
    private static final Pattern DISKLESS_TYPE = Pattern.compile(
            "(tmp|devtmp|ram|root|hugetlb|sys|security|selinux|debug|trace|config|efivar|auto|ns|rpc_pipe|squash|ero)fs"
                    + "|proc|devpts|cgroup2?|pstore|bpf|mqueue|fusectl|binfmt_misc|nfsd|resctrl|overlay");

    /** File systems that only one machine can have mounted at a time. */
    private static final Pattern EXCLUSIVE_TYPE = Pattern.compile("ext[234]|xfs|btrfs|f2fs|vfat|exfat");

    private static final int TYPE_MASK = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    private final Path dev;
    private final Path sys;
    private final List<Mount> mounts;
    private final Set<BlockDevice> systemDisks = new HashSet<>();
    private final Set<String> systemPools = new HashSet<>();

    /** The device numbers of the file systems that stay on this machine, wherever the services run. */
    private final Set<String> permanent = new HashSet<>();

    /** Examines the machine whose /proc, /sys, /dev and /etc are below this directory. */
    public NodeStorage(Path root) throws IOException {
        dev = root.resolve("dev");
        sys = root.resolve("sys");
        mounts = Mount.seenBy(root.resolve("proc/self"));
        Set<String> inFstab = BootMounts.inFstab(root);
        Set<String> ofUnits = BootMounts.ofUnits(root);
        boolean isContainer = Files.exists(root.resolve("run/systemd/container"));
        Set<String> mountedWhole = mounts.stream()
                .filter(mount -> mount.root().equals("/") || mount.type().equals("btrfs"))
                .map(Mount::device)
                .collect(Collectors.toSet());
        for (Mount mount : mounts) {
            if (mount.point().equals("/")) {
                noteSystemStorage(mount);
            }
            // A machine that is a container sees only single directories of its host's file systems.
            boolean looksPermanent =
                    ofUnits.contains(mount.point()) || (isContainer && !mountedWhole.contains(mount.device()));
            Optional<String> network = networkOf(mount);
            // DRBD cannot be mounted before something has promoted it, whatever /etc/fstab says.
            if (inFstab.contains(mount.point())
                    ? !network.equals(Optional.of("drbd"))
                    : looksPermanent && network.isEmpty()) {
                permanent.add(mount.device());
            }
        }
    }

    private void noteSystemStorage(Mount root) throws IOException {
        Optional<BlockDevice> device = deviceOf(root);
        if (device.isPresent()) {
            systemDisks.addAll(device.get().disks());
        } else if (root.type().equals("zfs")) {
            systemPools.add(poolOf(root));
        }
    }

    private static String poolOf(Mount dataset) {
        return dataset.source().split("/", 2)[0];
    }

    /** Returns whether a type such as {@code nfs4} or {@code gfs2} is that of a network or cluster file system. */
    public static boolean isSharedType(String type) {
        return SHARED_TYPE.matcher(type).matches();
    }

    /** Returns the mounts that this process saw. */
    public List<Mount> mounts() {
        return mounts;
    }

    /** Judges a mount of any mount namespace. */
    public StorageKind kindOf(Mount mount) throws IOException {
        if (DISKLESS_TYPE.matcher(mount.type()).matches()
                || (mount.type().equals("zfs") && systemPools.contains(poolOf(mount)))) {
            return StorageKind.LOCAL;
        }
        if (EXCLUSIVE_TYPE.matcher(mount.type()).matches() && staysHere(mount)) {
            return StorageKind.LOCAL;
        }
        return networkOf(mount).isPresent() ? StorageKind.SHARED : StorageKind.UNKNOWN;
    }

    /** Judges a device. It is local if each of its disks is on a local bus or holds the root file system. */
    public StorageKind kindOf(BlockDevice device) throws IOException {
        if (device.network().isPresent()) {
            return StorageKind.SHARED;
        }
        for (BlockDevice disk : device.disks()) {
            if (!disk.isOnLocalBus() && !systemDisks.contains(disk)) {
                return StorageKind.UNKNOWN;
            }
        }
        return StorageKind.LOCAL;
    }

    /** Returns whether this is a writable file system on a disk that another node may mount next, which would destroy it. */
    public boolean needsUnmount(Mount mount) throws IOException {
        boolean isOnDisk =
                (mount.source().startsWith("/dev/") && !mount.source().equals("/dev/fuse"))
                        || deviceOf(mount).isPresent();
        return mount.isWritable() && isOnDisk && !isSharedType(mount.type()) && !staysHere(mount);
    }

    private boolean staysHere(Mount mount) throws IOException {
        Optional<BlockDevice> device = deviceOf(mount);
        return permanent.contains(mount.device()) || (device.isPresent() && kindOf(device.get()) == StorageKind.LOCAL);
    }

    /** Returns what makes a mount reachable for other machines, such as {@code nfs4} or {@code iSCSI}. */
    Optional<String> networkOf(Mount mount) throws IOException {
        if (isSharedType(mount.type())) {
            return Optional.of(mount.type());
        }
        Optional<BlockDevice> device = deviceOf(mount);
        return device.isPresent() ? device.get().network() : Optional.empty();
    }

    /** Btrfs has a device number of its own, so the source is tried too. */
    private Optional<BlockDevice> deviceOf(Mount mount) throws IOException {
        Optional<BlockDevice> device = BlockDevice.ofNumber(sys, mount.device());
        return device.isPresent() ? device : BlockDevice.ofName(sys, mount.source());
    }

    /** Returns the block device behind a file in /dev, or behind a descriptor in /proc that refers to such a file. */
    public Optional<BlockDevice> deviceAt(Path node) throws IOException {
        long number;
        try {
            if (((int) Files.getAttribute(node, "unix:mode") & TYPE_MASK) != BLOCK_DEVICE) {
                return Optional.empty();
            }
            number = (long) Files.getAttribute(node, "unix:rdev");
        } catch (NoSuchFileException removed) {
            return Optional.empty();
        }
        // The 12 bits of the major number lie between the low 8 and the high 12 bits of the minor number.
        return BlockDevice.ofNumber(
                sys, ((number >> 8) & 0xfff) + ":" + ((number & 0xff) | ((number >> 12) & 0xfff00)));
    }

    /**
     * Returns the devices that are not known to be local and to which a program could write directly, each with its file in /dev. This
     * omits those that are mounted, and the single paths of a multipath device, of which some may always be down.
     */
    public Map<BlockDevice, Path> rawDevicesThatMayBeShared() throws IOException {
        Map<BlockDevice, Path> found = new LinkedHashMap<>();
        for (Path node : KernelFiles.list(dev)) {
            // A FUSE file system that imitates a device could hang.
            boolean isSkipped = Files.isSymbolicLink(node)
                    || mounts.stream()
                            .anyMatch(mount -> mount.type().startsWith("fuse")
                                    && mount.point().equals(node.toString()));
            Optional<BlockDevice> device = isSkipped ? Optional.empty() : deviceAt(node);
            if (device.isPresent() && takesWrites(device.get()) && kindOf(device.get()) != StorageKind.LOCAL) {
                found.put(device.get(), node);
            }
        }
        for (Mount mount : mounts) {
            deviceOf(mount).ifPresent(found::remove);
        }
        return found;
    }

    private static boolean takesWrites(BlockDevice device) throws IOException {
        // Optical and floppy drives report a size even without a medium.
        return !device.name().matches("(sr|fd)\\d+")
                && !device.attribute("size").equals("0")
                && !device.attribute("ro").equals("1")
                && !device.isMultipathMember();
    }
}
