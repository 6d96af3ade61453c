package org.quorate.diagnosis.gather;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.host.LocalMachine;
import org.quorate.host.StandardPaths;

/**
 * Where one node keeps its things.
 *
 * @param database of the cluster file system
 * @param practice {@code null} for the machine's own node
 */
public record Site(
        Path conf, Path mount, Path database, @Nullable Practice practice) {
    /**
     * A node of {@code quorate up}. What belongs to the machine is not looked at for it.
     *
     * @param sockets of its clients
     * @param pids of those of its programs that run, by {@link Program#name}
     */
    public record Practice(String name, Path sockets, Path state, Supplier<Map<String, Long>> pids) {}

    /** The node that this machine is. */
    public static Site machine() {
        return machine(StandardPaths.COROSYNC_CONF);
    }

    /** The same, if its engine is started with another file. */
    public static Site machine(Path conf) {
        return new Site(conf, StandardPaths.ETC_PVE, StandardPaths.PMXCFS_STATE.resolve("config.db"), null);
    }

    /** Returns the name by which the node list knows this node: for the machine's own node, the host name without its domain. */
    String nodeName() {
        return practice != null ? practice.name() : new LocalMachine(null, null).shortHostName();
    }

    Path filesDirectory() {
        return Objects.requireNonNull(database.toAbsolutePath().getParent());
    }

    Path stateDirectory(Settings settings) {
        return practice != null
                ? practice.state()
                : Path.of(settings.values().getOrDefault("system.state_dir", StandardPaths.COROSYNC_STATE.toString()));
    }
}
