package org.quorate.cli.localcluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.host.Subprocess;

/**
 * The process with the CRM and the LRM of one local node. It leads a process group that also has the node's services and emulated
 * watchdogs, so that one signal ends them all at once.
 */
public final class LocalHaProcess {
    /** The internal command that runs {@link LocalHaNode}. */
    public static final String COMMAND = "local-ha";

    private final LocalClusterDaemon node;
    private final Path cluster;

    LocalHaProcess(LocalClusterDaemon node) {
        this.node = node;
        this.cluster = node.directory().resolve("..").normalize();
    }

    /** Returns the log of the CRM and the LRM. */
    public Path log() {
        return node.directory().resolve("ha.log");
    }

    /** Returns the file to which all nodes append their HA events, one line each. */
    public Path events() {
        return cluster.resolve("ha-events.log");
    }

    /** Returns the file to which the sample services of all nodes write. */
    public Path sampleLog() {
        return cluster.resolve("sample.log");
    }

    /** Has the guard drop the heartbeats to and from these nodes. */
    public void cutFrom(int... peers) throws IOException {
        Files.write(cuts(), IntStream.of(peers).mapToObj(Integer::toString).toList());
    }

    boolean isCutFrom(int peer) throws IOException {
        return Files.exists(cuts()) && Files.readAllLines(cuts()).contains(Integer.toString(peer));
    }

    private Path cuts() {
        return node.directory().resolve("cut-from");
    }

    /** Returns whether this node was started with HA. */
    public boolean wasStarted() {
        return Files.exists(log());
    }

    /** Returns the process if it exists, including while it starts or exits. */
    public Optional<ProcessHandle> process() {
        return processes().stream().findFirst();
    }

    private List<ProcessHandle> processes() {
        return LocalClusterDaemon.processesWith(COMMAND, node.directory().toString());
    }

    /** Returns the process of the service on this node, whatever the HA manager believes. */
    public Optional<ProcessHandle> processOf(String sid) {
        // For a moment, each child of the sample has the same command line.
        List<ProcessHandle> found = new SampleDriver(node).processesOf(sid);
        return found.stream()
                .filter(each -> each.parent().filter(found::contains).isEmpty())
                .findFirst();
    }

    /**
     * Starts the process in its own session.
     *
     * @param launcher the {@code quorate} script
     */
    public Process start(Path launcher) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        "setsid", launcher.toString(), COMMAND, node.directory().toString())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put(LocalClusterDaemon.PROCESS_NAME, "quorate-node-ha");
        return builder.start();
    }

    /**
     * Kills the HA daemons, the services and the watchdogs, as a loss of power would.
     *
     * @throws IOException if one of them survives
     */
    public void kill() throws IOException, InterruptedException {
        for (ProcessHandle leader : processes()) {
            // Java cannot signal a process group. The command fails if the group has just ended, which the check below
            // covers.
            var _ = Subprocess.run(
                    Subprocess.builder(List.of("sh", "-c", "kill -s KILL -- \"-$0\"", Long.toString(leader.pid()))),
                    new byte[0],
                    Duration.ofSeconds(10));
        }
        LocalClusterDaemon.killAll(
                () -> Stream.concat(processes().stream(), new SampleDriver(node).processes().stream())
                        .toList());
    }
}
