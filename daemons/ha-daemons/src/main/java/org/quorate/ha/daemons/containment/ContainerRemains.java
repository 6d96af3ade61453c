package org.quorate.ha.daemons.containment;

import static org.quorate.host.KernelFiles.attribute;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;
import org.quorate.host.BlockDevice;
import org.quorate.host.KernelFiles;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;
import org.quorate.host.StorageKind;
import org.quorate.host.Subprocess;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.FileSyscalls;

/**
 * Ends what the kernel keeps of killed containers: the file systems of their mount namespaces, and the connections of their network
 * namespaces. Both can write without any process.
 */
final class ContainerRemains {
    private static final Duration LINK_TIME = Duration.ofSeconds(5);
    private static final Pattern INTERFACE = Pattern.compile("(?m)^\\s*(lxc\\.net\\.\\d+)\\.type\\s*=\\s*+(?!empty)");

    private final Path root;
    private final SharedStorage storage;

    /** By the devices that may be shared and that only a container has mounted, the id of that container. */
    private final Map<BlockDevice, String> mounted = new HashMap<>();

    /** For each container whose mounts were seen, whether all of them were local. */
    private final Map<String, Boolean> isLocal = new HashMap<>();

    private String uncut = "";

    /** Examines the machine whose /proc, /sys and /dev are below this directory. */
    ContainerRemains(Path root, SharedStorage storage) {
        this.root = root;
        this.storage = storage;
    }

    /**
     * Cuts the network of a frozen container, and notes its mounts. The namespace of a killed container lasts while a connection has data
     * left, which would arrive after the takeover. Proxmox VE names the host's end of each interface after the container.
     */
    void detach(String sid, List<String> pids) throws IOException {
        for (Path link : KernelFiles.list(root.resolve("sys/class/net"))) {
            String name = String.valueOf(link.getFileName());
            if (name.matches(linksOf(sid))) {
                Subprocess.ProcessResult result = Subprocess.run(
                        Subprocess.builder(List.of("ip", "link", "delete", name)), new byte[0], LINK_TIME);
                if (Files.exists(link)) {
                    throw new IOException("cannot delete the interface " + name + ": " + result.errors());
                }
            }
        }
        noteUncut(sid);
        Set<List<Path>> seen = new HashSet<>();
        for (String pid : pids) {
            Path process = root.resolve("proc/" + pid);
            try {
                // A process sees only the mounts below its root directory.
                if (seen.add(List.of(
                        Files.readSymbolicLink(process.resolve("ns/mnt")),
                        Files.readSymbolicLink(process.resolve("root"))))) {
                    noteMounts(sid, process);
                }
            } catch (NoSuchFileException exited) {
                // Its namespaces end with its exit, which the containment awaits.
                isLocal.putIfAbsent(sid, false);
            }
        }
    }

    /** LXC's own file says which interfaces lead out. A macvlan or a physical one has no end on the host that could be deleted. */
    private void noteUncut(String sid) throws IOException {
        String config = attribute(root.resolve("var/lib/lxc/" + ServiceIds.name(sid) + "/config"));
        for (MatchResult net : INTERFACE.matcher(config).results().toList()) {
            if (!Pattern.compile(Pattern.quote(net.group(1)) + "\\.veth\\.pair\\s*=\\s*" + linksOf(sid))
                    .matcher(config)
                    .find()) {
                uncut = sid + " has the interface " + net.group(1) + ", which the guard cannot cut";
            }
        }
    }

    private static String linksOf(String sid) {
        return "veth" + ServiceIds.name(sid) + "i\\d+";
    }

    private void noteMounts(String sid, Path process) throws IOException {
        // The monitor has a copy of each mount of the host, such as that of the backups, and writes to none.
        boolean isMonitor = attribute(process.resolve("cgroup")).contains("/lxc.monitor/");
        NodeStorage node = storage.node();
        boolean areLocal = true;
        for (Mount mount : Mount.seenBy(process)) {
            boolean isOfHost =
                    node.mounts().stream().anyMatch(each -> each.device().equals(mount.device()));
            if (!mount.isWritable()
                    || (isMonitor && isOfHost)
                    || node.isUncachedFuse(mount)
                    || node.kindOf(mount) == StorageKind.LOCAL) {
                continue;
            }
            Optional<BlockDevice> device = node.deviceOf(mount);
            String file = device.isEmpty() ? "" : device.get().attribute("loop/backing_file");
            Optional<Mount> below = file.isEmpty() ? Optional.empty() : Mount.containing(file, node.mounts());
            if (below.isPresent() && !file.startsWith("/dev/") && node.kindOf(below.get()) == StorageKind.LOCAL) {
                continue;
            }
            areLocal = false;
            // What the host has mounted too stays mounted, and is judged with the host's storage.
            if (device.isPresent() && !isOfHost) {
                mounted.put(device.get(), sid);
                storage.noteWrites(device.get(), below);
            }
        }
        isLocal.merge(sid, areLocal, Boolean::logicalAnd);
    }

    /** Returns whether the container was seen to have mounted only local storage, so that its unmount may take any time. */
    boolean isLocal(String sid) {
        return isLocal.getOrDefault(sid, false);
    }

    /**
     * Checks the containers after their kill. A backup or a shell on the host can keep the mount namespace of one alive. Its file system
     * would then write its journal into that of the next instance.
     *
     * @throws IOException if one can still write
     */
    void requireGone() throws IOException {
        if (!uncut.isEmpty()) {
            throw new IOException(uncut);
        }
        for (Map.Entry<BlockDevice, String> each : mounted.entrySet()) {
            try {
                FileSyscalls.probeExclusively(
                        root.resolve("dev/" + each.getKey().name()).toString());
            } catch (PosixException e) {
                if (e.errno() == Errno.EBUSY) {
                    throw new IOException(
                            "a file system of " + each.getValue() + " is still mounted from "
                                    + each.getKey().name(),
                            e);
                } else if (Files.exists(each.getKey().directory())) {
                    throw e;
                }
            }
        }
    }
}
