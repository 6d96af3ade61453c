package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the shared storage that the processes of units and VMs can write to. It never touches a mount, because that could hang. */
public final class SharedStorageScan {
    private final Path root;

    /** Creates a scan of this machine. */
    public SharedStorageScan() {
        this(Path.of("/"));
    }

    SharedStorageScan(Path root) {
        this.root = root;
    }

    /** Returns one description for each of these services that uses shared storage, or a disk that may move with it. */
    public Map<String, String> find(Set<String> sids) throws IOException {
        Map<String, String> found = new HashMap<>();
        NodeStorage node = new NodeStorage(root);
        for (Path process : KernelFiles.list(root.resolve("proc"))) {
            if (!String.valueOf(process.getFileName()).matches("[0-9]+")) {
                continue;
            }
            try {
                String groups = read(process.resolve("cgroup"));
                for (String sid : sids) {
                    if (!found.containsKey(sid) && isMember(groups, sid)) {
                        storageOf(process, node).ifPresent(storage -> found.put(sid, storage));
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

    private Optional<String> storageOf(Path process, NodeStorage node) throws IOException {
        Set<String> mountIds = new HashSet<>();
        for (OpenDescriptor descriptor : OpenDescriptor.of(process)) {
            if (descriptor.isReadOnly()) {
                continue;
            }
            Optional<BlockDevice> device = BlockDevice.ofName(root.resolve("sys"), descriptor.target());
            Optional<String> kind = device.isPresent() ? node.describeIfShared(device.get()) : Optional.empty();
            if (kind.isPresent()) {
                return Optional.of(descriptor.target() + " (" + kind.get() + ")");
            }
            mountIds.add(descriptor.mountId());
        }
        List<Mount> mounts = Mount.seenBy(process);
        Mount.containing(Files.readSymbolicLink(process.resolve("cwd")).toString(), mounts)
                .ifPresent(mount -> mountIds.add(mount.id()));
        for (Mount mount : mounts) {
            Optional<String> kind = mountIds.contains(mount.id()) ? node.describeIfShared(mount) : Optional.empty();
            if (kind.isPresent()) {
                return Optional.of(mount.point() + " (" + kind.get() + ")");
            }
        }
        return Optional.empty();
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }
}
