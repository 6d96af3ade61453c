package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pmxcfs of a test node, mounted in the node's mount namespace. It runs either as a separate process or inside the
 * daemon.
 */
public final class PmxcfsNode implements AutoCloseable {
    private static final int STOP_SECONDS = 20;

    private final ClusterNode node;
    private final Path directory;
    private final Path corosyncConf;
    private QuorateBuild build = QuorateBuild.CURRENT;
    private List<String> standingFlags = List.of();
    private @Nullable Path original;
    private @Nullable Process process;

    /** Prepares a pmxcfs that has its own local corosync.conf. It is not started. */
    public PmxcfsNode(ClusterNode node) {
        this(node, node.directory().resolve("pmxcfs").resolve("corosync.conf"));
    }

    private PmxcfsNode(ClusterNode node, Path corosyncConf) {
        this.node = node;
        this.directory = node.directory().resolve("pmxcfs");
        this.corosyncConf = corosyncConf;
    }

    /**
     * Prepares a pmxcfs that runs the given program, which uses the fixed paths of Proxmox's pmxcfs and takes its node
     * name from the host name.
     */
    public static PmxcfsNode original(ClusterNode node, Path program) {
        PmxcfsNode files = new PmxcfsNode(
                node, ProxmoxPathSandbox.corosyncConf(node.directory().resolve("pmxcfs")));
        files.original = program;
        return files;
    }

    /** Prepares a pmxcfs whose local corosync.conf is the file that the daemon reads. */
    public static PmxcfsNode onFileOf(ClusterNode node) {
        return new PmxcfsNode(node, node.config());
    }

    /**
     * Makes pmxcfs run inside the daemon from the daemon's next start on. It is then neither started nor stopped
     * separately.
     *
     * @param corosyncConf the text of the local corosync.conf, which is imported into an empty database
     */
    public static PmxcfsNode inside(QuorateNode daemon, String corosyncConf) {
        PmxcfsNode files = new PmxcfsNode(daemon);
        try {
            files.prepare(corosyncConf);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        daemon.runFilesInside(Stream.concat(
                        Stream.of("--clusterfs"),
                        Stream.of(files.options()).map(word -> word.replaceFirst("^--", "--clusterfs-")))
                .toList());
        return files;
    }

    /** Makes a separate pmxcfs run this build from its next start on. */
    public void use(QuorateBuild next) {
        build = next;
    }

    /** Returns whether this is the build under test. Older ones also give EBUSY for a change that may still be applied. */
    public boolean isCurrent() {
        return original == null && build.equals(QuorateBuild.CURRENT);
    }

    /** Makes pmxcfs keep no RRD files, from its next start on. */
    public void disableRrd() {
        standingFlags = List.of("--no-rrd");
    }

    private void prepare(String text) throws IOException {
        Files.createDirectories(corosyncConf.getParent());
        Files.writeString(corosyncConf, text);
    }

    /**
     * Starts pmxcfs and waits until it is mounted.
     *
     * @param text the text of the local corosync.conf, which is imported into an empty database
     */
    public void start(String text) {
        startAll(List.of(this), text);
    }

    /** Works like {@link #start(String)}, but starts all these at the same time. */
    public static void startAll(List<PmxcfsNode> all, String text) {
        try {
            for (PmxcfsNode each : all) {
                each.prepare(text);
                each.launch(List.of());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        all.forEach(PmxcfsNode::awaitMount);
    }

    /** Starts pmxcfs with the existing local corosync.conf, and waits until it is mounted. */
    public void start() {
        launch(List.of());
        awaitMount();
    }

    /** Starts pmxcfs in local mode ({@code pmxcfs -l}), and waits until it is mounted. */
    public void startInLocalMode() {
        launch(List.of("-l"));
        awaitMount();
    }

    private void launch(List<String> flags) {
        try {
            Files.createDirectories(directory);
            Files.deleteIfExists(pidFile());
            process = new ProcessBuilder(
                            ExternalCommand.asService(node.asLocalClient(Stream.of(command(), standingFlags, flags)
                                    .flatMap(List::stream)
                                    .toList())))
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    private void awaitMount() {
        Process started = running();
        Deadline.measuredIn(Duration.ofSeconds(90))
                .await(this + " to be mounted", () -> Files.exists(pidFile()) || !started.isAlive(), this::log);
        if (!started.isAlive()) {
            throw new AssertionError(this + " is not running:\n" + log());
        }
    }

    private List<String> command() {
        if (original != null) {
            return ProxmoxPathSandbox.around(directory, name(), node.address(), List.of(original.toString(), "-f"));
        }
        return build.pmxcfs(Stream.concat(Stream.of("-f"), Stream.of(options())).toArray(String[]::new));
    }

    private String[] options() {
        return new String[] {
            "--node-name",
            name(),
            "--node-ip",
            node.namespace().address(0),
            "--mount",
            directory.resolve("mnt").toString(),
            "--state-dir",
            node.pmxcfsState().toString(),
            "--run-dir",
            directory.resolve("run").toString(),
            "--pid-file",
            pidFile().toString(),
            "--rrd-dir",
            directory.resolve("rrd").toString(),
            "--rrdcached",
            directory.resolve("rrdcached.sock").toString(),
            "--corosync-conf",
            corosyncConf.toString()
        };
    }

    /** Returns the node name. */
    public String name() {
        return "node" + node.id();
    }

    private Path pidFile() {
        return original == null ? directory.resolve("pid") : ProxmoxPathSandbox.pidFile(directory);
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException(this + " was never started");
        }
        return process;
    }

    /** Returns a path in the mount, reached through the root directory of the process in {@code /proc}. */
    public Path path(String name) {
        long pid = process == null ? node.pid() : process.pid();
        Path mount = original == null ? directory.resolve("mnt") : ProxmoxPathSandbox.MOUNT;
        return Path.of("/proc/" + pid + "/root" + mount).resolve(name);
    }

    /** Returns a client of the status service that uses the installed libqb. */
    public StatusClient statusClient() {
        return new StatusClient("pve2", node.asLocalClient(List.of()), directory);
    }

    /** Returns whether a file can be created and deleted through the mount now. */
    public boolean isWritable() {
        // Each node uses its own file name, because a node that lags may still have the probe that another has deleted.
        Path probe = path("probe-" + name());
        try {
            Files.deleteIfExists(probe);
            Files.createFile(probe);
            Files.delete(probe);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Returns the path of the database, which may be opened once the process has exited. */
    public Path database() {
        return node.pmxcfsState().resolve("config.db");
    }

    /** Stops the process if it is running, and deletes the database with everything else that pmxcfs has stored. */
    public void discard() {
        if (process != null && process.isAlive()) {
            int _ = stop();
        }
        ExternalCommand.of("rm", "-rf", "--one-file-system", node.pmxcfsState().toString())
                .output();
    }

    /** Returns the path of the control socket, for {@code quorate fs --socket}. */
    public Path socket() {
        return directory.resolve("run").resolve("control.sock");
    }

    /** Runs a command of {@code quorate fs} on this node, which must succeed, and returns its output. */
    public String fs(String command, String... words) {
        return new ExternalCommand(JavaCommand.quorate(
                        Stream.concat(Stream.of("fs", command, "--socket", socket().toString()), Stream.of(words))
                                .toArray(String[]::new)))
                .output();
    }

    /** Returns the path of the local corosync.conf, which follows the one in the mount. */
    public Path corosyncConf() {
        return corosyncConf;
    }

    /** Returns the log of all its runs. */
    public String log() {
        if (process == null) {
            return node.standardOutput();
        }
        try {
            return Files.readString(directory.resolve("log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    public long pid() {
        return running().pid();
    }

    /** Returns the resource usage of the process. */
    public ProcessUsage usage() {
        return new ProcessUsage(running().pid());
    }

    /** Kills the process with SIGKILL. */
    public void kill() {
        running().destroyForcibly();
        awaitEnd();
    }

    public void pause() {
        signal("STOP");
    }

    public void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        ExternalCommand.of("kill", "-" + name, Long.toString(running().pid())).output();
    }

    /** Stops the process with SIGTERM, and returns its exit status. */
    public int stop() {
        running().destroy();
        return awaitEnd();
    }

    private int awaitEnd() {
        try {
            if (!running().waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(this + " did not exit:\n" + log());
            }
            return running().exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns the lines of a generated file, such as {@code .members}, on this node. */
    public List<String> lines(String generated) {
        try {
            return new ArrayList<>(Files.readAllLines(path(generated)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (process != null && process.isAlive()) {
            process.destroyForcibly();
        }
    }

    @Override
    public String toString() {
        return "pmxcfs of " + node;
    }
}
