package org.quorate.cli.localcluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;

/** One daemon of a local cluster, and its files. */
public final class LocalClusterDaemon {
    /** The name of the directory with the IPC sockets, next to the control socket. */
    public static final String CLIENT_SOCKETS = "ipc";

    /** The environment variable from which the launcher takes the process name. */
    static final String PROCESS_NAME = "QUORATE_PROCESS_NAME";

    private static final Duration KILL_PATIENCE = Duration.ofSeconds(10);

    private final int id;
    private final Path directory;

    LocalClusterDaemon(int id, Path directory) {
        this.id = id;
        this.directory = directory;
    }

    public int id() {
        return id;
    }

    public String name() {
        return "node" + id;
    }

    /** Returns the node's address on a link: 127.0.link.id, on the loopback interface. */
    public String address(int link) {
        return "127.0." + link + '.' + id;
    }

    public Path directory() {
        return directory;
    }

    public Path configuration() {
        return directory.resolve("corosync.conf");
    }

    public Path controlSocket() {
        return directory.resolve("control.sock");
    }

    public Path log() {
        return directory.resolve("corosync.log");
    }

    /** Returns the file that holds the daemon's standard output and standard error. */
    public Path output() {
        return directory.resolve("output");
    }

    /** Returns the node's pmxcfs. */
    public LocalPmxcfsProcess files() {
        return new LocalPmxcfsProcess(this, directory);
    }

    /** Returns the node's HA daemons. */
    public LocalHaProcess ha() {
        return new LocalHaProcess(this);
    }

    /** Returns the directory of the IPC sockets, which is the only place where corosync clients can find this node. */
    public Path clientSockets() {
        return directory.resolve(CLIENT_SOCKETS);
    }

    public Path state() {
        return directory.resolve("state");
    }

    Path pidFile() {
        return directory.resolve("corosync.pid");
    }

    /** Returns the daemon's process if it is running. */
    public Optional<ProcessHandle> process() {
        try {
            long pid = Long.parseLong(
                    Files.readString(pidFile(), StandardCharsets.US_ASCII).strip());
            return ProcessHandle.of(pid).filter(process -> process.isAlive() && isOurs(pid));
        } catch (IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the process has this node's configuration file on its command line. The pid may have been reused
     * by another process.
     */
    private boolean isOurs(long pid) {
        return names(pid, configuration());
    }

    /** Returns whether a process has this path on its command line. */
    static boolean names(long pid, Path path) {
        return hasText(pid, path.toString());
    }

    /** Returns whether a process's command line, in which a NUL ends each argument, contains the text. */
    static boolean hasText(long pid, String text) {
        try {
            String commandLine = Files.readString(Path.of("/proc/" + pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            String bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            return commandLine.contains(bytes);
        } catch (IOException gone) {
            return false;
        }
    }

    /** Returns this user's processes whose command line has these arguments in a row. */
    static List<ProcessHandle> processesWith(String... arguments) {
        String text = "\0" + String.join("\0", arguments) + "\0";
        return ProcessHandle.allProcesses()
                .filter(process -> hasText(process.pid(), text)
                        && UnixOwnerIds.userOf(Path.of("/proc/" + process.pid())) == UnixOwnerIds.user())
                .toList();
    }

    /**
     * Sends SIGKILL to the processes until the search finds none.
     *
     * @throws IOException if one is left after 10 s
     */
    static void killAll(Supplier<List<ProcessHandle>> search) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + KILL_PATIENCE.toNanos();
        for (List<ProcessHandle> found = search.get(); !found.isEmpty(); found = search.get()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("process " + found.getFirst().pid() + " could not be killed");
            }
            found.forEach(ProcessHandle::destroyForcibly);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    public ControlClient connect(Duration budget) throws ClusterAccessException {
        return ControlClient.connect(controlSocket(), budget);
    }

    /**
     * Starts the daemon in its own session, so that it outlives the terminal.
     *
     * @param launcher the {@code quorate} script
     */
    public Process start(Path launcher) throws IOException {
        Files.createDirectories(state());
        Files.createDirectories(clientSockets());
        // A new daemon knows of no partition.
        ha().cutFrom();
        ProcessBuilder builder = new ProcessBuilder(
                "setsid",
                launcher.toString(),
                "daemon",
                "-f",
                "-c",
                configuration().toString(),
                "--pid-file",
                pidFile().toString(),
                "--state-dir",
                state().toString(),
                "--control-socket",
                controlSocket().toString(),
                "--client-sockets",
                clientSockets().toString(),
                "--local-name",
                name(),
                "--allow-simulated-faults");
        // Use another process name, so that killing or monitoring the machine's own "corosync" does not affect this
        // process.
        builder.environment().put(PROCESS_NAME, "quorate-node");
        builder.redirectInput(Path.of("/dev/null").toFile());
        builder.redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()));
        return builder.start();
    }

    /** Sends SIGTERM, and returns whether the daemon exited in time. */
    public static boolean stop(ProcessHandle daemon, Duration patience) throws InterruptedException {
        return daemon.destroy() && ended(daemon, patience);
    }

    /**
     * Sends SIGKILL, and returns whether the daemon exited in time. The daemon's exit watcher notifies the other nodes.
     */
    public static boolean kill(ProcessHandle daemon, Duration patience) throws InterruptedException {
        return daemon.destroyForcibly() && ended(daemon, patience);
    }

    private static boolean ended(ProcessHandle daemon, Duration patience) throws InterruptedException {
        try {
            daemon.onExit().get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException alive) {
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
