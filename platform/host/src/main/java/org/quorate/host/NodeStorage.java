package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
    private static final Pattern EXCLUSIVE_TYPE = Pattern.compile("ext[234]|xfs|btrfs|f2fs|vfat|exfat|fuseblk");

    /** The places of FUSE file systems that cache no writes: pmxcfs, and those that imitate files of the kernel. */
    private static final Pattern UNCACHED_FUSE =
            Pattern.compile("/etc/pve|/var/lib/lxcfs|/(proc|sys)/.*|/dev/watchdog");

    private static final int TYPE_MASK = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    /** What is known of the disks of a ZFS pool. The description can follow the pool's name. */
    private record Pool(StorageKind kind, String description) {}

    private final ZfsPools zfs;
    private final Map<String, Pool> pools = new HashMap<>();
    private final Path dev;
    private final Path sys;
    private final List<Mount> mounts;
    private final boolean isContainer;
    private final Set<BlockDevice> systemDisks = new HashSet<>();
    private final Set<String> systemPools = new HashSet<>();

    /** The device numbers of the file systems that stay on this machine, wherever the services run. */
    private final Set<String> permanent = new HashSet<>();

    /** Examines the machine whose /proc, /sys, /dev and /etc are below this directory. */
    public NodeStorage(Path root) throws IOException {
        zfs = new ZfsPools(root);
        dev = root.resolve("dev");
        sys = root.resolve("sys");
        mounts = Mount.seenBy(root.resolve("proc/self"));
        Set<String> inFstab = BootMounts.inFstab(root);
        Set<String> ofUnits = BootMounts.ofUnits(root);
        isContainer = Files.exists(root.resolve("run/systemd/container"));
        Set<String> mountedWhole = mounts.stream()
                .filter(mount -> mount.root().equals("/") || mount.type().equals("btrfs"))
                .map(Mount::device)
                .collect(Collectors.toSet());
        for (Mount mount : mounts) {
            if (mount.point().matches(mount.type().equals("zfs") ? "/|/boot" : "/")) {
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

    /** Unless {@code multihost} is on, nothing keeps a second kernel from importing a pool, so it is as shared as its disks. */
    private Pool pool(String name) {
        return pools.computeIfAbsent(name, _ -> {
            try {
                return systemPools.contains(name) ? new Pool(StorageKind.LOCAL, "") : examinePool(name);
            } catch (IOException e) {
                return new Pool(StorageKind.UNKNOWN, "whose disks are unknown (" + e.getMessage() + ")");
            }
        });
    }

    private Pool examinePool(String name) throws IOException {
        String doubtful = "";
        for (String member : zfs.members(name)) {
            Optional<BlockDevice> device = BlockDevice.ofName(sys, member);
            if (device.isEmpty() && member.startsWith("/dev/disk/by-id/ata-")) {
                // A SATA disk that has died was on no network.
                doubtful = member;
                continue;
            } else if (device.isEmpty()) {
                // A disk whose iSCSI session has ended has no device, and takes the pool's writes when it returns.
                return new Pool(StorageKind.UNKNOWN, "whose member " + member + " is missing or is a file");
            }
            Optional<String> network = device.get().network();
            if (network.isPresent()) {
                return new Pool(StorageKind.SHARED, "which is on " + member + " (" + network.get() + ")");
            }
            doubtful = hasOnlyLocalDisks(device.get()) ? doubtful : member;
        }
        return doubtful.isEmpty() || zfs.isImportedAtBoot(name)
                ? new Pool(StorageKind.LOCAL, "")
                : new Pool(StorageKind.UNKNOWN, "which is on " + doubtful + " and was not imported at boot");
    }

    /** Returns the pool that may be shared and of which the device is a volume. */
    private Optional<String> doubtfulPoolOf(BlockDevice device) throws IOException {
        for (BlockDevice disk : device.disks()) {
            for (String name : disk.name().matches("zd\\d+") ? zfs.imported() : List.<String>of()) {
                if (pool(name).kind() != StorageKind.LOCAL && zfs.hasVolume(name, disk)) {
                    return Optional.of(name);
                }
            }
        }
        return Optional.empty();
    }

    private String describePool(String name) {
        return "the ZFS pool " + name + ", " + pool(name).description();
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
        if (DISKLESS_TYPE.matcher(mount.type()).matches()) {
            return StorageKind.LOCAL;
        }
        if (mount.type().equals("zfs")) {
            return pool(poolOf(mount)).kind();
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
        Optional<String> pool = doubtfulPoolOf(device);
        if (pool.isPresent()) {
            return pool(pool.get()).kind();
        }
        return hasOnlyLocalDisks(device) ? StorageKind.LOCAL : StorageKind.UNKNOWN;
    }

    private boolean hasOnlyLocalDisks(BlockDevice device) throws IOException {
        for (BlockDevice disk : device.disks()) {
            if (!disk.isOnLocalBus() && !systemDisks.contains(disk)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether this is a FUSE file system whose daemon may hold writes back. No flush waits for that daemon. */
    public boolean mayWriteBack(Mount mount) throws IOException {
        return mount.isFuse() && !isUncachedFuse(mount) && kindOf(mount) != StorageKind.LOCAL;
    }

    /** Returns whether this is pmxcfs or the like, wherever it is mounted. */
    public boolean isUncachedFuse(Mount mount) {
        return mount.isFuse()
                && mounts.stream()
                        .anyMatch(each -> each.device().equals(mount.device())
                                && UNCACHED_FUSE.matcher(each.point()).matches());
    }

    /** Returns the writable mounts that are not known to be local. This omits ZFS, for which only an export counts. */
    public List<Mount> mountsThatMayBeShared() throws IOException {
        List<Mount> found = new ArrayList<>();
        for (Mount mount : mounts) {
            if (mount.isWritable()
                    && !isUncachedFuse(mount)
                    && !mount.type().equals("zfs")
                    && kindOf(mount) != StorageKind.LOCAL) {
                found.add(mount);
            }
        }
        return found;
    }

    /** Returns the mounts whose files another node may see too, including those that are made on demand. This omits pmxcfs. */
    public List<Mount> foreignMounts() throws IOException {
        List<Mount> found = new ArrayList<>();
        for (Mount mount : mounts) {
            // The host of a container may give the same directory to others.
            boolean isOfHost = isContainer
                    && !mount.root().equals("/")
                    && EXCLUSIVE_TYPE.matcher(mount.type()).matches();
            if (!mount.point().matches("/|/(proc|sys|dev)/.*")
                    && !isUncachedFuse(mount)
                    && (isOfHost || mount.type().equals("autofs") || kindOf(mount) != StorageKind.LOCAL)) {
                found.add(mount);
            }
        }
        return found;
    }

    /**
     * Returns a clause for each file system and pool that this kernel must release before another node may use it. The kernel writes to
     * them even without any process, so no flush is enough.
     */
    public List<String> unreleased() throws IOException {
        List<String> found = new ArrayList<>();
        for (Mount mount : mountsThatMayBeShared()) {
            if (needsUnmount(mount)) {
                found.add(mount.source() + " is still mounted on " + mount.point()
                        + ", and may be a shared disk; if only this node uses it, add it to /etc/fstab");
            }
        }
        for (String name : zfs.imported()) {
            if (pool(name).kind() != StorageKind.LOCAL) {
                found.add(describePool(name) + ", is still imported");
            }
        }
        return found;
    }

    /** Describes a mount that another node may write to. */
    Optional<String> describeIfShared(Mount mount) throws IOException {
        if (kindOf(mount) == StorageKind.LOCAL) {
            return Optional.empty();
        } else if (mount.type().equals("zfs")) {
            return Optional.of(describePool(poolOf(mount)));
        }
        Optional<String> network = networkOf(mount);
        return network.isEmpty() && needsUnmount(mount)
                ? Optional.of(mount.source() + ", which is not mounted at boot")
                : network;
    }

    /** Describes a device that another node may write to. */
    Optional<String> describeIfShared(BlockDevice device) throws IOException {
        Optional<String> network = device.network();
        return network.isPresent() ? network : doubtfulPoolOf(device).map(this::describePool);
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
    private Optional<String> networkOf(Mount mount) throws IOException {
        if (isSharedType(mount.type())) {
            return Optional.of(mount.type());
        }
        Optional<BlockDevice> device = deviceOf(mount);
        return device.isPresent() ? device.get().network() : Optional.empty();
    }

    /** Returns the block device of a mount. Btrfs has a device number of its own, so the source is tried too. */
    public Optional<BlockDevice> deviceOf(Mount mount) throws IOException {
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
     * omits those that are mounted, the volumes of ZFS, and the single paths of a multipath device, of which some may always be down.
     */
    public Map<BlockDevice, Path> rawDevicesThatMayBeShared() throws IOException {
        Map<BlockDevice, Path> found = new LinkedHashMap<>();
        for (Path node : KernelFiles.list(dev)) {
            // A FUSE file system that imitates a device could hang.
            boolean isSkipped = Files.isSymbolicLink(node)
                    || mounts.stream()
                            .anyMatch(mount -> mount.isFuse() && mount.point().equals(node.toString()));
            Optional<BlockDevice> device = isSkipped ? Optional.empty() : deviceAt(node);
            if (device.isPresent()
                    && takesWrites(device.get())
                    && (device.get().network().isPresent() || !hasOnlyLocalDisks(device.get()))) {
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
