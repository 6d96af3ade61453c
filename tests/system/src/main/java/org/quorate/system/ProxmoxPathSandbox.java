package org.quorate.system;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives one process a private copy of the fixed paths and the host name that Proxmox's pmxcfs uses (spec 60 §1.2,
 * §1.3), so that several can run on one machine. Its files lie below a directory of the node.
 */
final class ProxmoxPathSandbox {
    static final Path MOUNT = Path.of("/etc/pve");

    /**
     * Overlays provide mount points that the machine may lack. The database stays on the same disk as that of Quorate's
     * pmxcfs.
     */
    private static final String SCRIPT = """
            set -e
            cd "$1"
            mkdir -p layers state run corosync
            mount -t tmpfs layers layers
            mkdir -p layers/etc/pve layers/etc/corosync layers/etc.work layers/lib/pve-cluster layers/lib.work
            printf '127.0.0.1 localhost\\n%s %s\\n' "$3" "$2" >layers/etc/hosts
            mount -t overlay etc -o lowerdir=/etc,upperdir=layers/etc,workdir=layers/etc.work /etc
            mount -t overlay lib -o lowerdir=/var/lib,upperdir=layers/lib,workdir=layers/lib.work /var/lib
            mount --bind corosync /etc/corosync
            mount --bind state /var/lib/pve-cluster
            mount --bind run /run
            hostname "$2"
            shift 3
            exec "$@"
            """;

    private ProxmoxPathSandbox() {}

    /** Returns the command that executes {@code program} as if on a machine with this name and address. */
    static List<String> around(Path directory, String hostName, String address, List<String> program) {
        return Stream.concat(
                        Stream.of(
                                "unshare",
                                "-m",
                                "-u",
                                "sh",
                                "-c",
                                SCRIPT,
                                "sh",
                                directory.toString(),
                                hostName,
                                address),
                        program.stream())
                .toList();
    }

    static Path corosyncConf(Path directory) {
        return directory.resolve("corosync").resolve("corosync.conf");
    }

    static Path pidFile(Path directory) {
        return directory.resolve("run").resolve("pve-cluster.pid");
    }
}
