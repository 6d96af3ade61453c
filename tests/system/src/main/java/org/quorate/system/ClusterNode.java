package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A corosync or Quorate node of a test ring: a process with its own network namespace and files. */
public abstract sealed class ClusterNode permits CorosyncTestNode, QuorateNode {
    private static final int STOP_SECONDS = 20 * Deadline.BUSY_MACHINE_FACTOR;

    private final int id;
    private final TestNetworkNamespace namespace;
    private final Path directory;
    private @Nullable Process process;
    private @Nullable LoopDisk disk;
    private long synchronizationsBeforeStart;

    ClusterNode(int id, TestNetworkNamespace namespace, Path directory) {
        this.id = id;
        this.namespace = namespace;
        this.directory = directory;
    }

    /** Returns the command that runs the daemon in the foreground. Signals are sent to the process of this command. */
    abstract List<String> daemonCommand();

    /** Opens a client of the process group service; the node must be running. */
    public abstract CpgClient openCpg(String traceName);

    /** Opens a client that is the libcpg C program, whether the node runs corosync or Quorate. */
    public final NativeCpgClient openLibcpg(String traceName) {
        return new NativeCpgClient(
                this,
                asLocalClient(List.of(
                        CProgram.CPG_CLIENT.path().toString(), trace(traceName).toString())));
    }

    /**
     * Starts a Java program on this node's machine that speaks the line protocol of the C program and needs no daemon.
     */
    public final CpgClient openApplication(Class<?> program, String... arguments) {
        return new NativeCpgClient(
                this, namespace.inside(JavaCommand.of(List.of("-Xmx512m"), program.getName(), arguments)));
    }

    /** Waits until the node accepts clients, and opens one that records a history. */
    public final HistoryClient openHistory(Consumer<String> lines) {
        awaitTakesClients();
        return new HistoryClient(this, lines);
    }

    /**
     * Waits until the node has been in a ring since its last start. The log also contains the rings of earlier starts.
     */
    public final void awaitTakesClients() {
        Deadline.seconds(60)
                .await(
                        this + " to accept clients",
                        () -> synchronizations() > synchronizationsBeforeStart || !isRunning(),
                        () -> log().toString());
    }

    private long synchronizations() {
        return log().linesWith("Completed service synchronization").count();
    }

    final Path trace(String name) {
        return directory.resolve(name + ".trace");
    }

    /**
     * Returns a value of the statistics map, such as {@code stats.knet.node2.link0.mtu}, or -1 if the key does not
     * exist.
     */
    public abstract long statistic(String key);

    /** Returns whether the node reports that its partition has quorum. */
    public abstract boolean isQuorate();

    /** Returns the command that runs {@code words} in the namespaces of this node's local clients. */
    abstract List<String> asLocalClient(List<String> words);

    /** Runs a program, such as one of corosync's tools, as a local client of this node. */
    final ExternalCommand.Outcome run(String... words) {
        return new ExternalCommand(asLocalClient(List.of(words))).run();
    }

    /** Sets the expected votes with {@code corosync-quorumtool -e}. */
    public final void setExpectedVotes(int votes) {
        ExternalCommand.Outcome outcome = run("corosync-quorumtool", "-e", Integer.toString(votes));
        if (!outcome.succeeded()) {
            throw new IllegalStateException(this + " refuses to expect " + votes + " votes: " + outcome.stderr());
        }
    }

    /** Shuts the node down cleanly, so that it leaves the ring. */
    public abstract void shutDown();

    public final int id() {
        return id;
    }

    public final Path directory() {
        return directory;
    }

    /**
     * Puts the state directories of the daemon and of Quorate's pmxcfs on a new disk, which is closed with the cluster.
     * Call it before the first start. The logs and the configuration stay where the test can always read them.
     */
    public final LoopDisk attachDisk() {
        LoopDisk attached = LoopDisk.create();
        disk = attached;
        try {
            Path state = directory.resolve("state");
            Files.delete(state);
            Files.createSymbolicLink(
                    state, Files.createDirectory(attached.root().resolve("state")));
            Files.createDirectories(pmxcfsState());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ExternalCommand.of("sync", "--file-system", attached.root().toString()).output();
        return attached;
    }

    /** Returns the disk that {@link #attachDisk} has attached. */
    public final LoopDisk disk() {
        if (disk == null) {
            throw new IllegalStateException(this + " has no disk of its own");
        }
        return disk;
    }

    final Path pmxcfsState() {
        return (disk == null ? directory : disk.root()).resolve("pmxcfs/state");
    }

    final TestNetworkNamespace namespace() {
        return namespace;
    }

    /** Returns the node's address on link 0. */
    public final String address() {
        return namespace.address(0);
    }

    public final Path config() {
        return directory.resolve("corosync.conf");
    }

    public final NodeLog log() {
        return new NodeLog(directory.resolve("corosync.log"));
    }

    void writeFiles(String config, byte[] authkey) {
        try {
            Files.createDirectories(directory.resolve("state"));
            Files.writeString(config(), config);
            Files.write(directory.resolve("authkey"), authkey);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void replaceAuthkey(byte[] authkey) {
        try {
            Files.write(directory.resolve("authkey"), authkey);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void start() {
        if (isRunning()) {
            throw new IllegalStateException(this + " is already running");
        }
        synchronizationsBeforeStart = synchronizations();
        try {
            process = new ProcessBuilder(ExternalCommand.asService(daemonCommand()))
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("stdout").toFile()))
                    .start();
            Process started = process;
            Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the standard output and standard error of the process. */
    final String standardOutput() {
        try {
            return Files.readString(directory.resolve("stdout"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    public final boolean isRunning() {
        return process != null && process.isAlive();
    }

    public final long pid() {
        return running().pid();
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException(this + " was never started");
        }
        return process;
    }

    /** Kills the daemon with SIGKILL. */
    public final void kill() {
        running().destroyForcibly();
        awaitEnd();
    }

    /** Sends SIGKILL to the process that would send the exit notice, if the node has one. */
    public final void killWatcher() {
        running().children().forEach(ProcessHandle::destroyForcibly);
    }

    public final void pause() {
        signal("STOP");
    }

    public final void resume() {
        signal("CONT");
    }

    final void signal(String name) {
        ExternalCommand.of("kill", "-" + name, Long.toString(pid())).output();
    }

    /** Waits for the process to exit after it was told to, and returns its exit status. */
    final int awaitEnd() {
        try {
            Process ending = running();
            if (!ending.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(this + " did not exit within " + STOP_SECONDS + " s");
            }
            return ending.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Deletes the ring id and all other state that the daemon has persisted, as a reinstallation of the machine would.
     */
    public final void loseState() {
        try (Stream<Path> files = Files.list(directory.resolve("state"))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the numbers of the links to a peer that this node reports as connected, in ascending order. */
    public final List<Integer> connectedLinks(int peer) {
        return IntStream.range(0, namespace.links())
                .filter(link -> statistic(linkKey(peer, link) + "connected") == 1)
                .boxed()
                .toList();
    }

    /** Returns the discovered data MTU of a link to a peer, in bytes. */
    public final long pathMtu(int peer, int link) {
        return statistic(linkKey(peer, link) + "mtu");
    }

    /** Returns how many data packets were sent to a peer on a link so far. Heartbeats are not counted. */
    public final long dataPacketsSent(int peer, int link) {
        return statistic(linkKey(peer, link) + "tx_data_packets");
    }

    private static String linkKey(int peer, int link) {
        return "stats.knet.node" + Integer.toUnsignedString(peer) + ".link" + link + ".";
    }

    /** Returns the CPU time used since the start, in seconds. */
    public final double cpuSeconds() {
        return new ProcessUsage(pid()).cpuSeconds();
    }

    /** Returns the resident memory in MiB, including shared pages. */
    public final double residentMebibytes() {
        return new ProcessUsage(pid()).residentMebibytes();
    }

    /** Returns the resident memory that is not backed by a file, in MiB. */
    public final double anonymousMebibytes() {
        return new ProcessUsage(pid()).anonymousMebibytes();
    }

    final void endBestEffort() {
        // A process that waits for the disk cannot be killed.
        if (disk != null) {
            disk.close();
        }
        if (process != null) {
            process.destroyForcibly();
            try {
                process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + " " + id;
    }
}
