package org.quorate.diagnosis.probe;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.host.HaAutostart;
import org.quorate.host.LocalHostEnvironment;
import org.quorate.host.StandardPaths;

/**
 * The locations of one node's files.
 *
 * @param database the pmxcfs database
 * @param localNode {@code null} for the machine's own node
 */
public record NodePaths(
        Path conf, Path mount, Path database, @Nullable LocalClusterNode localNode) {
    /**
     * A node of a local cluster ({@code quorate up}). Machine-wide facts are not collected for it.
     *
     * @param sockets the directory of its client sockets
     * @param pids the pids of its running processes, by {@link ProcessFacts#name}
     */
    public record LocalClusterNode(String name, Path sockets, Path state, Supplier<Map<String, Long>> pids) {}

    /** Returns the paths of the machine's own node. */
    public static NodePaths machine() {
        return machine(StandardPaths.COROSYNC_CONF);
    }

    /**
     * Returns the paths of the machine's own node, for a corosync that is started with a different configuration file.
     */
    public static NodePaths machine(Path conf) {
        return new NodePaths(conf, StandardPaths.ETC_PVE, StandardPaths.PMXCFS_STATE.resolve("config.db"), null);
    }

    /** Returns the name by which the node list knows this node: for the machine's own node, the host name without its domain. */
    public String nodeName() {
        return localNode != null ? localNode.name() : new LocalHostEnvironment(null, null).shortHostName();
    }

    Path filesDirectory() {
        return Objects.requireNonNull(database.toAbsolutePath().getParent());
    }

    /** Returns the directory in which the HA daemons record their events. */
    Path haDirectory() {
        return localNode != null ? localNode.state().resolve("ha") : HaAutostart.STATE;
    }

    Path stateDirectory(CorosyncSettings settings) {
        return localNode != null
                ? localNode.state()
                : Path.of(settings.values().getOrDefault("system.state_dir", StandardPaths.COROSYNC_STATE.toString()));
    }
}
