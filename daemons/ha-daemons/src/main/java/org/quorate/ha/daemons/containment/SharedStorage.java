package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.host.Subprocess;

/** Verifies that the kernel has nothing left to write to shared storage on behalf of contained services. A reset would drop that. */
final class SharedStorage {
    private static final Pattern SHARED_TYPE = Pattern.compile(
            "nfs4?|cifs|smb3|ceph|9p|virtiofs|lustre|beegfs|gpfs|gfs2|ocfs2|fuse\\.(glusterfs|ceph.*|sshfs|s3fs|rclone|juicefs|mfs)");

    /** The places in sysfs of disks that no other machine can be attached to. */
    private static final Pattern LOCAL_DISK =
            Pattern.compile(".*/(ata\\d+|usb\\d+|mmc_host|zram\\d+|zd\\d+|pci[^/]*/.*/nvme)/.*");

    /** File systems in memory, images, and overlays, whose layers are mounts of their own. */
    private static final Pattern DISKLESS_TYPE = Pattern.compile(
            "(tmp|devtmp|ram|root|hugetlb|sys|security|selinux|debug|trace|config|efivar|auto|ns|rpc_pipe|squash|ero)fs"
                    + "|proc|devpts|cgroup2?|pstore|bpf|mqueue|fusectl|binfmt_misc|nfsd|resctrl|overlay");

    /** File systems that only one machine can have mounted. */
    private static final Pattern DISK_TYPE = Pattern.compile("ext[234]|xfs|btrfs|f2fs|vfat|exfat");

    /** The places of FUSE file systems that cache no writes: pmxcfs, and those that imitate files of the kernel. */
    private static final Pattern UNCACHED_FUSE =
            Pattern.compile("/etc/pve|/var/lib/lxcfs|/(proc|sys)/.*|/dev/watchdog");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2})");
    private static final Duration SYNC_TIME = Duration.ofSeconds(60);

    /** A line of mountinfo. */
    record Mount(String id, String device, String root, String point, boolean isWritable, String type, String source) {
        static Mount parse(String line) {
            String[] halves = line.split(" - ", 2);
            String[] own = halves[0].split(" ", -1);
            String[] filesystem = halves[1].split(" ", -1);
            return new Mount(
                    own[0],
                    own[2],
                    own[3],
                    unescape(own[4]),
                    filesystem[2].startsWith("rw"),
                    filesystem[0],
                    filesystem[1]);
        }

        boolean isShared() {
            return isWritable && SHARED_TYPE.matcher(type).matches();
        }
    }

    /** What a mount means for a service that is to stay frozen. */
    enum Locality {
        LOCAL,
        /** Nothing is left to write there after {@link #settle}, unless the service has a file open. */
        SAFE_IF_UNUSED,
        UNKNOWN
    }

    private final Path root;
    private final Set<String> usedDevices = new HashSet<>();

    /** Examines the machine whose /proc, /sys and /etc are below this directory. */
    SharedStorage(Path root) {
        this.root = root;
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    private List<Mount> mounts(String process) throws IOException {
        return Files.readAllLines(root.resolve("proc/" + process + "/mountinfo"), ISO_8859_1).stream()
                .map(Mount::parse)
                .toList();
    }

    /** Judges each mount that a process sees. It touches none of the file systems. */
    Map<Mount, Locality> classify(String pid) throws IOException {
        List<Mount> own = mounts("self");
        Set<String> known = own.stream().map(Mount::device).collect(Collectors.toCollection(HashSet::new));
        mountsThatMayBeShared(own).forEach(mount -> known.remove(mount.device()));
        Set<String> rootPools = own.stream()
                .filter(mount -> mount.point().equals("/") && mount.type().equals("zfs"))
                .map(SharedStorage::poolOf)
                .collect(Collectors.toSet());
        Map<Mount, Locality> all = new LinkedHashMap<>();
        for (Mount mount : pid.equals("self") ? own : mounts(pid)) {
            boolean isKnown = known.contains(mount.device());
            if (DISKLESS_TYPE.matcher(mount.type()).matches()
                    || (isKnown
                            && mount.isWritable()
                            && DISK_TYPE.matcher(mount.type()).matches())
                    || (mount.type().equals("zfs") && rootPools.contains(poolOf(mount)))) {
                all.put(mount, Locality.LOCAL);
            } else {
                // sync does not wait for the daemon of a FUSE file system.
                boolean isSettled = mount.type().startsWith("fuse")
                        ? UNCACHED_FUSE.matcher(mount.point()).matches()
                        : mount.isShared();
                all.put(
                        mount,
                        isKnown && (isSettled || !mount.isWritable()) ? Locality.SAFE_IF_UNUSED : Locality.UNKNOWN);
            }
        }
        return all;
    }

    private static String poolOf(Mount dataset) {
        return dataset.source().split("/", 2)[0];
    }

    /** Notes the shared file systems in which these frozen processes have files open. It touches none of the file systems. */
    void noteOpenFiles(List<String> pids) throws IOException {
        List<Mount> shared = mounts("self").stream().filter(Mount::isShared).toList();
        for (String pid : shared.isEmpty() ? List.<String>of() : pids) {
            try (DirectoryStream<Path> descriptors =
                    Files.newDirectoryStream(root.resolve("proc/" + pid + "/fdinfo"))) {
                Set<String> lines = new HashSet<>();
                for (Path descriptor : descriptors) {
                    lines.addAll(Files.readAllLines(descriptor, ISO_8859_1));
                }
                // A process with a mount namespace of its own has other ids for the same file systems.
                mounts(pid).stream()
                        .filter(mount -> lines.contains("mnt_id:\t" + mount.id()))
                        .forEach(mount -> usedDevices.add(mount.device()));
            } catch (IOException exited) {
                // Its writes may still be under way, on any of them.
                shared.forEach(mount -> usedDevices.add(mount.device()));
            }
        }
    }

    /**
     * Waits until everything that was written has reached its server. That works if only the cluster's own network has failed, or if
     * nothing is left to write and the services had no file open there.
     *
     * @throws IOException if a file system that may be on a shared disk is still mounted, or if the writes do not end
     */
    void settle() throws IOException {
        Optional<Mount> left = mountThatMayBeShared();
        if (left.isPresent()) {
            throw new IOException(left.get().source() + " is still mounted on "
                    + left.get().point() + ", may be a shared disk, and is not in /etc/fstab");
        }
        List<Mount> shared = mounts("self").stream().filter(Mount::isShared).toList();
        if (!shared.isEmpty()) {
            // This form opens no path, and so does not wait for a server for which there is nothing to write.
            sync(List.of());
        }
        List<String> open = shared.stream()
                .filter(mount -> usedDevices.contains(mount.device()))
                .map(Mount::point)
                .toList();
        if (!open.isEmpty()) {
            sync(open);
        }
    }

    private static void sync(List<String> points) throws IOException {
        // The paths go through a pipe, because the JVM would encode an argument by its locale.
        List<String> words =
                points.isEmpty() ? List.of("sync") : List.of("xargs", "--null", "sync", "--file-system", "--");
        Subprocess.ProcessResult result = Subprocess.run(
                Subprocess.builder(words), String.join("\0", points).getBytes(ISO_8859_1), SYNC_TIME);
        if (result.status() != 0) {
            throw new IOException("the writes to shared storage have not ended: " + result.errors());
        }
    }

    /** A file system that every boot mounts is not one that moves with a service. Neither is one of which only a part is mounted. */
    Optional<Mount> mountThatMayBeShared() throws IOException {
        return mountsThatMayBeShared(mounts("self")).stream().findFirst();
    }

    private List<Mount> mountsThatMayBeShared(List<Mount> mounts) throws IOException {
        Set<String> atBoot = mountPointsAtBoot();
        List<Mount> found = new ArrayList<>();
        Set<String> permanent = mounts.stream()
                .filter(mount -> atBoot.contains(mount.point()))
                .map(Mount::device)
                .collect(Collectors.toSet());
        for (Mount mount : mounts) {
            boolean isWhole = mount.root().equals("/") || mount.type().equals("btrfs");
            if (mount.isWritable()
                    && isWhole
                    && mount.source().startsWith("/dev/")
                    && !mount.source().equals("/dev/fuse")
                    && !mount.isShared()
                    && !permanent.contains(mount.device())
                    && !isLocal(root.resolve("sys/dev/block/" + mount.device()))) {
                found.add(mount);
            }
        }
        return found;
    }

    private Set<String> mountPointsAtBoot() throws IOException {
        Set<String> points = new HashSet<>(List.of("/"));
        Path table = root.resolve("etc/fstab");
        for (String line : Files.exists(table) ? Files.readAllLines(table, ISO_8859_1) : List.<String>of()) {
            String[] fields = line.strip().split("\\s+", -1);
            if (fields.length > 3 && !fields[0].startsWith("#") && !fields[3].contains("noauto")) {
                points.add(unescape(fields[1]).replaceFirst("(.)/$", "$1"));
            }
        }
        return points;
    }

    private static boolean isLocal(Path device) throws IOException {
        if (!Files.exists(device)) {
            return false;
        }
        Path real = device.toRealPath();
        if (LOCAL_DISK.matcher(real + "/").matches()) {
            return true;
        }
        // DRBD also lies on top of local disks, so only device-mapper and software RAID are followed.
        if (!String.valueOf(real.getFileName()).matches("dm-\\d+|md\\d+")) {
            return false;
        }
        try (DirectoryStream<Path> below = Files.newDirectoryStream(real.resolve("slaves"))) {
            boolean hasDisk = false;
            for (Path disk : below) {
                if (!isLocal(disk)) {
                    return false;
                }
                hasDisk = true;
            }
            return hasDisk;
        }
    }
}
