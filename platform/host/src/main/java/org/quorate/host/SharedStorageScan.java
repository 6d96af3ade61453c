package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the shared storage that the processes of units and VMs have open. It never touches a mount, because that could hang. */
public final class SharedStorageScan {
    private static final Set<String> SHARED_FILE_SYSTEMS = Set.of(
            "nfs",
            "nfs4",
            "cifs",
            "smb3",
            "ceph",
            "fuse.ceph",
            "fuse.ceph-fuse",
            "glusterfs",
            "fuse.glusterfs",
            "fuse.sshfs",
            "gfs2",
            "ocfs2",
            "lustre",
            "beegfs",
            "gpfs",
            "afs");

    /** A line of mountinfo, with the id, the device number, the mount point, the type and the source. */
    private static final Pattern MOUNT = Pattern.compile("(\\d+) \\d+ (\\d+:\\d+) \\S+ (\\S+) .*? - (\\S+) (\\S*).*");

    private static final Pattern MOUNT_ID = Pattern.compile("^mnt_id:\\s*(\\d+)$", Pattern.MULTILINE);

    private record Mount(String id, String deviceNumber, String point, String type, String source) {}

    private final Path proc;
    private final SharedBlockDevices devices;

    /** Creates a scan of this machine. */
    public SharedStorageScan() {
        this(Path.of("/proc"), new SharedBlockDevices(Path.of("/sys")));
    }

    SharedStorageScan(Path proc, SharedBlockDevices devices) {
        this.proc = proc;
        this.devices = devices;
    }

    /** Returns one description for each of these services that uses shared storage. */
    public Map<String, String> find(Set<String> sids) throws IOException {
        Map<String, String> found = new HashMap<>();
        for (Path process : SharedBlockDevices.list(proc)) {
            if (!String.valueOf(process.getFileName()).matches("[0-9]+")) {
                continue;
            }
            try {
                String groups = read(process.resolve("cgroup"));
                for (String sid : sids) {
                    if (!found.containsKey(sid) && isMember(groups, sid)) {
                        storageOf(process).ifPresent(storage -> found.put(sid, storage));
                    }
                }
            } catch (IOException e) {
                // A process that is ending has lost its working directory, or its whole entry.
                if (hasWorkingDirectory(process)) {
                    throw e;
                }
            }
        }
        return found;
    }

    private static boolean hasWorkingDirectory(Path process) {
        try {
            return Files.readSymbolicLink(process.resolve("cwd")).isAbsolute();
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean isMember(String groups, String sid) {
        String name = sid.substring(sid.indexOf(':') + 1);
        String group = sid.startsWith("systemd:") ? ".slice/" + name : "/qemu.slice/" + name + ".scope";
        return groups.lines().anyMatch(line -> !line.contains("/user.slice/") && (line + "/").contains(group + "/"));
    }

    private Optional<String> storageOf(Path process) throws IOException {
        Set<String> mountIds = new HashSet<>();
        for (Path descriptor : SharedBlockDevices.list(process.resolve("fd"))) {
            String target;
            Matcher id;
            try {
                target = Files.readSymbolicLink(descriptor).toString();
                if (!target.startsWith("/")) {
                    continue;
                }
                id = MOUNT_ID.matcher(
                        read(process.resolve("fdinfo").resolve(String.valueOf(descriptor.getFileName()))));
            } catch (NoSuchFileException closed) {
                continue;
            }
            Optional<String> kind = devices.kindOfNode(target);
            if (kind.isPresent()) {
                return Optional.of(target + " (" + kind.get() + ")");
            }
            if (id.find()) {
                mountIds.add(id.group(1));
            }
        }
        List<Mount> mounts = mounts(process);
        mountOf(Files.readSymbolicLink(process.resolve("cwd")).toString(), mounts)
                .ifPresent(mount -> mountIds.add(mount.id()));
        for (Mount mount : mounts) {
            Optional<String> kind = mountIds.contains(mount.id()) ? kindOf(mount) : Optional.empty();
            if (kind.isPresent()) {
                return Optional.of(mount.point() + " (" + kind.get() + ")");
            }
        }
        return Optional.empty();
    }

    /** Btrfs has a device number of its own, so the source is tried too. */
    private Optional<String> kindOf(Mount mount) throws IOException {
        if (SHARED_FILE_SYSTEMS.contains(mount.type())) {
            return Optional.of(mount.type());
        }
        Optional<String> kind = devices.kindOfNumber(mount.deviceNumber());
        return kind.isPresent() ? kind : devices.kindOfNode(mount.source());
    }

    /** Of two mounts on one point, the later one hides the earlier. */
    private static Optional<Mount> mountOf(String path, List<Mount> mounts) {
        return mounts.stream()
                .filter(mount -> mount.point().equals("/") || (path + "/").startsWith(mount.point() + "/"))
                .reduce((best, next) -> next.point().length() >= best.point().length() ? next : best);
    }

    private static List<Mount> mounts(Path process) throws IOException {
        return read(process.resolve("mountinfo"))
                .lines()
                .map(MOUNT::matcher)
                .filter(Matcher::matches)
                .map(line -> new Mount(
                        line.group(1),
                        line.group(2),
                        line.group(3).replace("\\040", " "),
                        line.group(4),
                        line.group(5)))
                .toList();
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }
}
