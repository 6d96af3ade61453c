package org.quorate.cli.localcluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.fuse.FuseMount;
import org.quorate.pmxcfs.fuse.MountException;

/**
 * The pmxcfs of one node of a local cluster. It runs as a separate process, and is mounted in the node's directory
 * where that is possible.
 */
public final class LocalPmxcfsProcess {
    private final LocalClusterDaemon node;
    private final Path directory;

    LocalPmxcfsProcess(LocalClusterDaemon node, Path nodeDirectory) {
        this.node = node;
        this.directory = nodeDirectory.resolve("fs");
    }

    /** Returns the mount point. */
    public Path mount() {
        return directory.resolveSibling("pve");
    }

    /** Returns the control socket, which {@code quorate fs} uses. */
    public Path socket() {
        return directory.resolve("control.sock");
    }

    /** Returns the database file. */
    public Path database() {
        return directory.resolve("config.db");
    }

    /** Returns the log file. */
    public Path log() {
        return directory.resolveSibling("pmxcfs.log");
    }

    Path pidFile() {
        return directory.resolve("pid");
    }

    /** Returns why this user cannot mount it on this machine, or an empty string if mounting is possible. */
    public static String obstacle() {
        return FuseMount.obstacle();
    }

    /** Returns the process if it exists, including while it starts or exits. */
    public Optional<ProcessHandle> process() {
        return ready().or(() -> processes().stream().findFirst());
    }

    /**
     * Returns all of this user's processes that were started as this file system. The pid file is not enough to find them: a process has none
     * while it starts or exits, and two commands at the same time can start two.
     */
    public List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses().filter(this::isThisFileSystem).toList();
    }

    private boolean isThisFileSystem(ProcessHandle process) {
        return LocalClusterDaemon.hasText(process.pid(), "\0--pid-file\0" + pidFile() + "\0")
                && UnixOwnerIds.userOf(Path.of("/proc/" + process.pid())) == UnixOwnerIds.user();
    }

    private Optional<ProcessHandle> ready() {
        try {
            long pid = Long.parseLong(
                    Files.readString(pidFile(), StandardCharsets.US_ASCII).strip());
            return ProcessHandle.of(pid).filter(this::isThisFileSystem);
        } catch (IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    /** Returns whether this node was started with a file system. */
    public boolean wasStarted() {
        return Files.exists(log());
    }

    /**
     * Starts pmxcfs in its own session.
     *
     * @param launcher the {@code quorate} script
     * @param mounted whether to mount it
     */
    public Process start(Path launcher, boolean mounted) throws IOException {
        Files.createDirectories(directory);
        Files.deleteIfExists(pidFile());
        // pmxcfs gets its own copy of the node's corosync.conf, so that it can overwrite it without touching the
        // daemon's file.
        Path configuration = directory.resolve("corosync.conf");
        if (!Files.exists(configuration)) {
            Path _ = Files.copy(node.configuration(), configuration);
        }
        List<String> words = new ArrayList<>(List.of("setsid", launcher.toString(), "pmxcfs", "-f"));
        words.addAll(mounted ? List.of("--mount", mount().toString()) : List.of("--no-mount"));
        words.addAll(List.of(
                "--state-dir",
                directory.toString(),
                "--run-dir",
                directory.toString(),
                "--pid-file",
                pidFile().toString(),
                "--no-rrd",
                "--corosync-conf",
                configuration.toString(),
                "--node-name",
                node.name(),
                "--node-ip",
                node.address(0),
                "--client-sockets",
                node.clientSockets().toString()));
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put(LocalClusterDaemon.PROCESS_NAME, "quorate-files");
        return builder.start();
    }

    /** Returns whether pmxcfs has finished starting. */
    public boolean isReady() {
        return ready().isPresent();
    }

    /** Connects to the control socket. */
    public FileSystemClient connect() throws IOException {
        return FileSystemClient.connect(socket());
    }

    /** Returns the files as the HA manager uses them. That needs no mount. */
    public ClusterFileSystem clusterFileSystem() {
        return new ControlSocketFileSystem(socket());
    }

    /** Removes the stale mount that a killed process has left behind. */
    public void removeStaleMount() throws IOException {
        try {
            FuseMount.takeAwayStale(mount());
        } catch (MountException stays) {
            throw new IOException(stays.getMessage(), stays);
        }
    }
}
