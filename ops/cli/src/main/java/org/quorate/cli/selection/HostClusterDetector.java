package org.quorate.cli.selection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;

/**
 * Detects the cluster that this machine belongs to, whether or not its daemons are running, as opposed to a local
 * cluster of {@code quorate up}. If there is one, commands address it by default, so that a test cluster never answers
 * a script's query about the machine.
 */
public final class HostClusterDetector {
    private static final String CONTROL_SOCKET = "run/quorate/control.sock";
    private static final String FILES_SOCKET = "run/pve-cluster/control.sock";
    private static final String FILES_DATABASE = "var/lib/pve-cluster/config.db";
    private static final String CONFIGURATION = "etc/corosync/corosync.conf";

    private final Path root;

    /**
     * Creates a detector.
     *
     * @param root the root directory of the machine's files
     */
    HostClusterDetector(Path root) {
        this.root = root;
    }

    public static HostClusterDetector here() {
        return new HostClusterDetector(Path.of("/"));
    }

    /** Returns the control socket that Quorate's corosync has when it runs as the machine's service. */
    Path controlSocket() {
        return root.resolve(CONTROL_SOCKET);
    }

    /** Returns the control socket that Quorate's pmxcfs has when it runs as the machine's service. */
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

    /**
     * Returns whether corosync.conf describes a real cluster. The one-node configuration on 127.0.0.1 that
     * distributions ship does not count.
     */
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
