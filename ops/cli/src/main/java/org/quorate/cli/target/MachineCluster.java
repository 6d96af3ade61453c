package org.quorate.cli.target;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;

/**
 * The cluster that the machine itself belongs to, whether its daemons run or not, as opposed to those of {@code quorate up}. Where there
 * is one, a command that names none means it: what a script asks about the machine is never answered by a cluster made for practice.
 */
public final class MachineCluster {
    private static final String CONTROL_SOCKET = "run/quorate/control.sock";
    private static final String FILES_SOCKET = "run/pve-cluster/control.sock";
    private static final String FILES_DATABASE = "var/lib/pve-cluster/config.db";
    private static final String CONFIGURATION = "etc/corosync/corosync.conf";

    private final Path root;

    /** @param root of the machine's files */
    MachineCluster(Path root) {
        this.root = root;
    }

    public static MachineCluster here() {
        return new MachineCluster(Path.of("/"));
    }

    /** Of the ring's daemon, if it is ours and runs as the machine's service. */
    Path controlSocket() {
        return root.resolve(CONTROL_SOCKET);
    }

    /** Of the cluster file system, if it is ours and runs as the machine's service. */
    public Path filesSocket() {
        return root.resolve(FILES_SOCKET);
    }

    public Path filesDatabase() {
        return root.resolve(FILES_DATABASE);
    }

    public boolean exists() {
        return Files.exists(controlSocket())
                || Files.exists(filesSocket())
                || Files.exists(filesDatabase())
                || isConfigured();
    }

    /** Distributions come with a configuration of one node at 127.0.0.1, which is nobody's cluster. */
    private boolean isConfigured() {
        Path file = root.resolve(CONFIGURATION);
        try {
            return namesOtherMachines(ConfDocument.parse(file.toString(), Files.readAllBytes(file))
                    .root());
        } catch (NoSuchFileException none) {
            return false;
        } catch (IOException | ConfSyntaxException unreadable) {
            return true;
        }
    }

    private static boolean namesOtherMachines(ConfDocument.Section section) {
        for (ConfDocument.Item item : section.items()) {
            boolean found = switch (item) {
                case ConfDocument.Section inner -> namesOtherMachines(inner);
                case ConfDocument.Entry entry ->
                    entry.key().matches("ring[0-7]_addr|bindnetaddr|memberaddr") && !isLoopback(entry.value());
                default -> false;
            };
            if (found) {
                return true;
            }
        }
        return false;
    }

    static boolean isLoopback(String address) {
        return address.startsWith("127.") || List.of("::1", "localhost").contains(address);
    }
}
