package org.quorate.cli.selection;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.StatusCode;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;
import org.quorate.host.RawFileNames;
import org.quorate.tools.corosync.ToolEnvironment;
import org.quorate.tools.libqb.LibqbClusterAccess;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a daemon, and the code that connects to it. */
public final class DaemonTargetOptions {
    /** The timeout of a reverse lookup. An unresponsive name service must not delay a status query. */
    private static final long NAME_BUDGET_MS = 200;

    @Option(
            names = "--node",
            paramLabel = "N",
            description =
                    "Use node N of the local test cluster ('quorate up'). Default: the machine's own daemon if the machine"
                            + " belongs to a cluster, otherwise the first running test node.")
    private @Nullable Integer node;

    @Option(
            names = "--socket",
            paramLabel = "FILE",
            description = "The control socket of the daemon (the machine's own is /run/quorate/control.sock).")
    private @Nullable Path socket;

    @Mixin
    private final LocalClusterOption local = new LocalClusterOption();

    private final HostClusterDetector machine;

    public DaemonTargetOptions() {
        this(HostClusterDetector.here());
    }

    DaemonTargetOptions(HostClusterDetector machine) {
        this.machine = machine;
    }

    /**
     * Removes these options from the arguments of a corosync-compatible tool, and returns the rest. It does not use
     * picocli, which takes longer than the tool itself.
     */
    public List<String> takeOptions(List<String> words) throws CommandFailure {
        List<String> rest = new ArrayList<>();
        for (Iterator<String> each = words.iterator(); each.hasNext(); ) {
            String word = each.next();
            switch (each.hasNext() ? word : "") {
                case "--node" -> node = nodeNumber(each.next());
                case "--socket" -> socket = RawFileNames.path(each.next());
                case "--dir" -> local.choose(RawFileNames.path(each.next()));
                default -> rest.add(word);
            }
        }
        return rest;
    }

    private static int nodeNumber(String word) throws CommandFailure {
        try {
            return Integer.parseInt(word);
        } catch (NumberFormatException other) {
            throw new CommandFailure(ExitCode.USAGE, "Invalid value for option '--node': '" + word + "' is not an int");
        }
    }

    /** Returns whether the command line selects a daemon. */
    public boolean isNamed() {
        return node != null || socket != null || local.isChosen();
    }

    /** Connects to the selected daemon, through its control socket if possible. */
    public ClusterAccess connect(Duration budget) throws CommandFailure, ClusterAccessException {
        ClusterAccess own = isNamed() ? null : machinesDaemon(budget);
        return own != null ? own : ControlClient.connect(controlSocket(), budget);
    }

    private ClusterAccess connectTool(Duration budget) throws ClusterAccessException {
        try {
            ClusterAccess own = isNamed() ? null : machinesDaemon(budget);
            return own != null ? own : ControlClient.connect(toolSocket(), budget);
        } catch (CommandFailure nothingFound) {
            throw absent(nothingFound);
        }
    }

    /** Connects to the selected daemon through libqb IPC, for requests that the control socket does not offer. */
    public LibqbClusterAccess connectLibqb(Duration budget) throws ClusterAccessException {
        try {
            LibqbClusterAccess own = isNamed() ? null : machinesLibqb(budget);
            if (own != null) {
                return own;
            }
            Path control = toolSocket();
            if (control.equals(machine.controlSocket())) {
                return LibqbClusterAccess.connect(budget);
            }
            Path sockets = control.toAbsolutePath().resolveSibling(LocalClusterDaemon.CLIENT_SOCKETS);
            if (socket != null && !Files.isDirectory(sockets)) {
                System.err.println(
                        "quorate: this needs the daemon's --client-sockets; with --socket they are expected in "
                                + sockets);
            }
            return LibqbClusterAccess.connect(sockets, budget);
        } catch (CommandFailure nothingFound) {
            throw absent(nothingFound);
        }
    }

    private static ClusterAccessException absent(CommandFailure nothingFound) {
        return new ClusterAccessException(StatusCode.LIBRARY, String.valueOf(nothingFound.getMessage()), nothingFound);
    }

    /** Connects to the machine's daemon, or returns {@code null} if none is running. */
    private @Nullable ClusterAccess machinesDaemon(Duration budget) throws CommandFailure, ClusterAccessException {
        if (!Files.isWritable(machine.controlSocket())) {
            return machinesLibqb(budget);
        }
        try {
            return ControlClient.connect(machine.controlSocket(), budget);
        } catch (ClusterAccessException failed) {
            if (failed.status() == StatusCode.TIMEOUT) {
                throw failed;
            }
            // The socket may be stale, from before corosync replaced Quorate.
            return machinesLibqb(budget);
        }
    }

    /**
     * Connects to the machine's daemon through libqb IPC. Returns {@code null} if none is running, or if a local
     * cluster is running and the daemon is only the one on 127.0.0.1 that distributions start.
     */
    private @Nullable LibqbClusterAccess machinesLibqb(Duration budget) throws CommandFailure, ClusterAccessException {
        if (!LibqbClusterAccess.mayBeServed()) {
            return null;
        }
        boolean practising = !machine.exists() && local.isRunning();
        try {
            return practising && isOnlyOnLoopback(budget) ? null : LibqbClusterAccess.connect(budget);
        } catch (ClusterAccessException failed) {
            // If the daemon denies this user access, the machine's files decide which cluster is meant.
            boolean closed = failed.status() == StatusCode.ACCESS || failed.status() == StatusCode.SECURITY;
            if (failed.status() == StatusCode.LIBRARY || (practising && closed)) {
                return null;
            }
            throw failed;
        }
    }

    private static boolean isOnlyOnLoopback(Duration budget) throws ClusterAccessException {
        try (LibqbClusterAccess access = LibqbClusterAccess.connect(budget)) {
            return access.addresses(access.localNodeId()).stream().allMatch(HostClusterDetector::isLoopback);
        }
    }

    /** Returns the control socket of the selected daemon. */
    Path controlSocket() throws CommandFailure {
        if (node != null) {
            return LocalClusterOption.node(local.cluster(), node).controlSocket();
        }
        if (socket != null) {
            return socket;
        }
        if (local.isChosen()) {
            return local.firstRunning().controlSocket();
        }
        if (machine.exists()) {
            return machineSocket();
        }
        if (local.openCluster() == null) {
            throw new CommandFailure(
                    "no daemon found: this machine belongs to no cluster, and there is no local test cluster in "
                            + local.directory() + "; 'quorate up' starts one");
        }
        return local.firstRunning().controlSocket();
    }

    /**
     * Returns the same as {@link #controlSocket}, but prints a notice if it falls back to a local cluster, because
     * users expect the corosync tools to show the machine's state.
     */
    Path toolSocket() throws CommandFailure {
        Path found = controlSocket();
        if (!isNamed() && !found.equals(machine.controlSocket())) {
            System.err.println("quorate: this machine belongs to no cluster; showing "
                    + local.firstRunning().name() + " of the local test cluster in " + local.directory());
        }
        return found;
    }

    private Path machineSocket() throws CommandFailure {
        if (Files.exists(machine.controlSocket())) {
            return machine.controlSocket();
        }
        throw new CommandFailure("state unknown: this machine belongs to a cluster, but its daemon is not running ("
                + machine.controlSocket()
                + " is missing, and no corosync answers)" + local.insteadOfMachine());
    }

    /**
     * Returns the environment for a tool. The daemon is looked up only when the tool connects, so its help works
     * without one.
     */
    public ToolEnvironment toolEnvironment() {
        return environmentOf(this::connectTool);
    }

    /** Returns an environment for a tool that uses this process's standard streams. */
    public static ToolEnvironment environmentOf(ToolEnvironment.Connector connector) {
        return new ToolEnvironment(
                System.out, System.err, connector, DaemonTargetOptions::now, DaemonTargetOptions::nameOf);
    }

    /** Returns the error for a daemon that could not be queried. The state is reported as unknown, never as empty. */
    public static CommandFailure unknown(ClusterAccessException failed) {
        int exitCode = failed.status() == StatusCode.TIMEOUT ? ExitCode.TIMEOUT : ExitCode.ERROR;
        return new CommandFailure(exitCode, "state unknown: " + failed.getMessage());
    }

    private static String nameOf(String address) {
        IpAddress parsed = IpAddress.parse(address);
        if (parsed == null) {
            return address;
        }
        CompletableFuture<String> name = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                name.complete(InetAddress.getByAddress(parsed.toBytes()).getCanonicalHostName());
            } catch (UnknownHostException impossible) {
                name.complete(address);
            }
        });
        try {
            return name.get(NAME_BUDGET_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException unknown) {
            return address;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return address;
        }
    }

    /**
     * Returns the current time with a fixed offset. Loading a time zone's rules makes Java search all jars, which takes
     * a fifth of a tool's run time.
     */
    private static ZonedDateTime now() {
        Instant now = Instant.now();
        return now.atZone(ZoneOffset.ofTotalSeconds(TimeZone.getDefault().getOffset(now.toEpochMilli()) / 1000));
    }
}
