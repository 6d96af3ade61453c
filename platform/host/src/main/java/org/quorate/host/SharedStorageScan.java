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
    private static final Pattern MOUNT_ID = Pattern.compile("^mnt_id:\\s*(\\d+)$", Pattern.MULTILINE);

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
        for (Path descriptor : KernelFiles.list(process.resolve("fd"))) {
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
            Optional<BlockDevice> device = BlockDevice.ofName(root.resolve("sys"), target);
            Optional<String> kind = device.isPresent() ? device.get().network() : Optional.empty();
            if (kind.isPresent()) {
                return Optional.of(target + " (" + kind.get() + ")");
            }
            if (id.find()) {
                mountIds.add(id.group(1));
            }
        }
        List<Mount> mounts = Mount.seenBy(process);
        Mount.containing(Files.readSymbolicLink(process.resolve("cwd")).toString(), mounts)
                .ifPresent(mount -> mountIds.add(mount.id()));
        for (Mount mount : mounts) {
            Optional<String> kind = mountIds.contains(mount.id()) ? describe(mount, node) : Optional.empty();
            if (kind.isPresent()) {
                return Optional.of(mount.point() + " (" + kind.get() + ")");
            }
        }
        return Optional.empty();
    }

    private static Optional<String> describe(Mount mount, NodeStorage node) throws IOException {
        return switch (node.kindOf(mount)) {
            case LOCAL -> Optional.empty();
            case SHARED -> node.networkOf(mount);
            case UNKNOWN ->
                node.needsUnmount(mount)
                        ? Optional.of(mount.source() + ", which is not mounted at boot")
                        : Optional.empty();
        };
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }
}
