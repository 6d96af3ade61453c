package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.quorate.host.Mount;
import org.quorate.posix.net.SocketProtocol;

/** Verifies that the paused processes of one service use only what is known to be local. It touches no other file system. */
final class OpenFiles {
    /** This omits io_uring, whose requests go on while their process is paused. */
    private static final Pattern HARMLESS =
            Pattern.compile("pipe:.*|/memfd:.*|/dev/(null|zero( \\(deleted\\))?|u?random|kmsg|ptmx|pts/\\d+)"
                    + "|anon_inode:(inotify|\\[(eventpoll|eventfd|timerfd|signalfd|pidfd)])");

    /** The kernel never sends a datagram again, and a kill would not recall one either. */
    private static final Pattern HARMLESS_PROTOCOL = Pattern.compile("UNIX(-STREAM)?|NETLINK|UDP(v6)?");

    private static final Pattern TCP = Pattern.compile("TCP(v6)?");
    private static final Pattern DEVICE_MAPPING = Pattern.compile("anon_inode:.*|/dev/(?!shm/|hugepages/).*");
    private static final String SOCKET = "socket:[";
    private static final String MOUNT_ID = "mnt_id:\t";

    private static final int TYPE_MASK = 0xf000;
    private static final int CHARACTER_DEVICE = 0x2000;
    private static final int BLOCK_DEVICE = 0x6000;

    private final Path proc;
    private final SharedStorage storage;
    private final BooleanSupplier isOverdue;
    private final Set<Path> namespaces = new HashSet<>();
    private final Set<String> localMountIds = new HashSet<>();
    private final Set<String> remoteDevices = new HashSet<>();
    private final Set<String> tcpSockets = new HashSet<>();

    OpenFiles(Path proc, SharedStorage storage, BooleanSupplier isOverdue) {
        this.proc = proc;
        this.storage = storage;
        this.isOverdue = isOverdue;
    }

    /** Returns the inodes of the TCP sockets that were found. */
    Set<String> tcpSockets() {
        return tcpSockets;
    }

    /**
     * Examines the mounts, the descriptors and the mappings of a process.
     *
     * @throws IOException with the first thing that is not known to be safe
     */
    void requireLocal(String pid) throws IOException {
        Path process = proc.resolve(pid);
        // Connections that were closed with unsent data can be found only in the guard's own namespace.
        if (!Files.readSymbolicLink(process.resolve("ns/net"))
                .equals(Files.readSymbolicLink(proc.resolve("self/ns/net")))) {
            throw new IOException("it has a network namespace of its own");
        }
        // systemd opens the standard streams before it gives the process a mount namespace.
        examineMounts("self");
        examineMounts(pid);
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                requireTime();
                examineDescriptor(process, descriptor);
            }
        }
        try (BufferedReader maps = Files.newBufferedReader(process.resolve("maps"), ISO_8859_1)) {
            for (String line = maps.readLine(); line != null; line = maps.readLine()) {
                requireTime();
                examineMapping(line.split(" ", 6));
            }
        }
    }

    private void requireTime() throws IOException {
        if (isOverdue.getAsBoolean()) {
            throw new IOException("its open files could not be examined in time");
        }
    }

    /** A file that was closed may still have dirty pages, so a mount counts even if nothing is open there. */
    private void examineMounts(String pid) throws IOException {
        if (!namespaces.add(Files.readSymbolicLink(proc.resolve(pid).resolve("ns/mnt")))) {
            return;
        }
        for (Map.Entry<Mount, SharedStorage.Locality> entry :
                storage.classify(pid).entrySet()) {
            Mount mount = entry.getKey();
            switch (entry.getValue()) {
                case LOCAL -> localMountIds.add(mount.id());
                case SAFE_IF_UNUSED -> remoteDevices.add(mount.device());
                case UNKNOWN ->
                    throw new IOException("it may have written to " + mount.point() + " (" + mount.type()
                            + "), which is not known to be local");
            }
        }
    }

    private void examineDescriptor(Path process, Path descriptor) throws IOException {
        String target = Files.readSymbolicLink(descriptor).toString();
        if (target.startsWith(SOCKET)) {
            String protocol = SocketProtocol.of(descriptor);
            if (TCP.matcher(protocol).matches()) {
                tcpSockets.add(target.substring(SOCKET.length(), target.length() - 1));
            } else if (!HARMLESS_PROTOCOL.matcher(protocol).matches()) {
                throw new IOException("it has a socket of the protocol " + protocol);
            }
        } else if (!HARMLESS.matcher(target).matches()
                && (!isOnLocalMount(process, descriptor) || isDevice(descriptor))) {
            throw new IOException("it has " + target + " open, which is not known to be local");
        }
    }

    private boolean isOnLocalMount(Path process, Path descriptor) throws IOException {
        return Files.readAllLines(process.resolve("fdinfo/" + descriptor.getFileName()), ISO_8859_1).stream()
                .anyMatch(
                        line -> line.startsWith(MOUNT_ID) && localMountIds.contains(line.substring(MOUNT_ID.length())));
    }

    private static boolean isDevice(Path descriptor) throws IOException {
        int type = (int) Files.getAttribute(descriptor, "unix:mode") & TYPE_MASK;
        return type == CHARACTER_DEVICE || type == BLOCK_DEVICE;
    }

    /** The fields are the addresses, the permissions, the offset, the device in hexadecimal, the inode and the path. */
    private void examineMapping(String[] fields) throws IOException {
        String path = fields.length < 6 ? "" : fields[5].strip();
        String[] device = fields[3].split(":", 2);
        if (remoteDevices.contains(Integer.parseInt(device[0], 16) + ":" + Integer.parseInt(device[1], 16))
                || (DEVICE_MAPPING.matcher(path).matches()
                        && !HARMLESS.matcher(path).matches())) {
            throw new IOException("it has " + path + " mapped, which is not known to be local");
        }
    }
}
