package org.quorate.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.base.StatusCode;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;

/** A test node that runs Quorate. */
public final class QuorateNode extends ClusterNode {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20L * Deadline.BUSY_MACHINE_FACTOR);
    private static final Duration START_LIMIT = Duration.ofSeconds(20L * Deadline.BUSY_MACHINE_FACTOR);

    private final Path controlSocket;
    private int clients;
    private QuorateBuild build = QuorateBuild.CURRENT;
    private List<String> optionsOfFiles = List.of();

    QuorateNode(int id, TestNetworkNamespace namespace, Path directory) {
        super(id, namespace, directory);
        // The socket is not in the node's directory, because the length of a socket path is limited.
        controlSocket = Path.of(System.getProperty("java.io.tmpdir"), namespace + ".sock");
    }

    /** Makes the daemon run this build from its next start on. */
    public void use(QuorateBuild next) {
        build = next;
    }

    /** Makes the daemon run pmxcfs in its own process from its next start on. */
    void runFilesInside(List<String> options) {
        optionsOfFiles = options;
    }

    @Override
    List<String> daemonCommand() {
        Stream<String> program =
                Stream.concat(Stream.of("env", "MALLOC_ARENA_MAX=2"), build.daemon(!optionsOfFiles.isEmpty()).stream());
        Stream<String> arguments = Stream.of(
                "-f",
                "-c",
                config().toString(),
                "--control-socket",
                controlSocket.toString(),
                "--pid-file",
                directory().resolve("pid").toString());
        return namespace()
                .inside(Stream.of(program, arguments, optionsOfFiles.stream())
                        .flatMap(words -> words)
                        .toList());
    }

    @Override
    List<String> asLocalClient(List<String> words) {
        return namespace().inside(words);
    }

    /** A query to the running daemon. */
    private interface DaemonQuery<T> {
        T ask(ClusterAccess access) throws ClusterAccessException;
    }

    private ControlClient connect() {
        Deadline limit = Deadline.in(START_LIMIT);
        while (true) {
            try {
                return ControlClient.connect(controlSocket, ANSWER_LIMIT);
            } catch (ClusterAccessException e) {
                if (e.status() != StatusCode.LIBRARY || limit.passed() || !isRunning()) {
                    throw new AssertionError("no control connection to " + this, e);
                }
                Deadline.in(Duration.ofMillis(50)).elapse();
            }
        }
    }

    private <T> T ask(DaemonQuery<T> daemonQuery) {
        Deadline limit = Deadline.in(ANSWER_LIMIT);
        while (true) {
            try (ClusterAccess access = connect()) {
                return daemonQuery.ask(access);
            } catch (ClusterAccessException e) {
                // The daemon reports a timeout after half a second, which a node on a busy machine can exceed.
                if (e.status() != StatusCode.TIMEOUT || limit.passed()) {
                    throw new AssertionError(this + " does not answer", e);
                }
            }
        }
    }

    @Override
    public long statistic(String key) {
        CmapValue value =
                ask(access -> access.cmapList(ClusterAccess.CmapMap.STATS, key)).get(key);
        return value == null ? -1 : value.asLong();
    }

    @Override
    public boolean isQuorate() {
        return ask(ClusterAccess::quorumStatus).quorate();
    }

    /** Makes the daemon write its flight recording to a file, and returns the path. */
    public Path record() {
        return Path.of(ask(ClusterAccess::record));
    }

    @Override
    public void shutDown() {
        signal("TERM");
        awaitEnd();
    }

    Path controlSocket() {
        return controlSocket;
    }

    /** Opens a client that uses the CPG stream of the control socket. */
    @Override
    public CpgClient openCpg(String traceName) {
        clients++;
        return new ControlCpgClient(this, connect(), clients, trace(traceName));
    }
}
