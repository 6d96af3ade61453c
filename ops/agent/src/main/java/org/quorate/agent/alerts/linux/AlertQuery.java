package org.quorate.agent.alerts.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.alerts.AlertStatus;
import org.quorate.agent.alerts.AlertTarget;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.store.Members;
import org.quorate.host.StandardPaths;
import org.quorate.host.Subprocess;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/** Asks the quorate-api of every node about the targets, for {@code quorate alerts}. */
public final class AlertQuery {
    /** The time in which a node notices a new target. */
    private static final Duration SPREADING = Duration.ofSeconds(20);

    private static final Duration MOUNT_WAIT = Duration.ofSeconds(10);

    /**
     * The state of a target on one node.
     *
     * @param waiting the number of undelivered alerts; {@code null} if it is unknown
     * @param error empty if none is known
     */
    public record Result(
            AlertTarget target, String node, @Nullable Integer waiting, String error) {}

    private final ManagedHost host;
    private final AlertSettings settings;
    private final AlertClient client;
    private final AlertPeers peers;

    private AlertQuery(ManagedHost host, AlertSettings settings, Members members) throws IOException {
        this.host = host;
        this.settings = settings;
        this.client = new AlertClient(settings);
        this.peers = AlertPeers.of(host.name(), host.files().bytes(StandardPaths.COROSYNC_CONF), members);
    }

    /** Returns nothing if there is no target. Like the service, it uses the local copy if /etc/pve is unusable. */
    public static Optional<AlertQuery> open(ManagedHost host, OperatorConsole console) throws IOException {
        Path file = AlertSettings.SHARED;
        Members members = Members.NONE;
        byte[] content;
        try {
            members = Members.parseOrNone(SurrogateEscape.decode(readFromMount(EtcPve.MEMBERS)));
            content = readFromMount(file);
        } catch (IOException e) {
            console.warn("quorate: /etc/pve is not mounted or does not answer; using this node's copy of the targets");
            file = AlertSettings.LOCAL_COPY;
            content = host.files().bytes(file);
        }
        Optional<AlertSettings> settings = AlertSettings.parse(file, content);
        return settings.isEmpty() ? Optional.empty() : Optional.of(new AlertQuery(host, settings.get(), members));
    }

    /** A child process reads the file, because a process cannot exit while one of its threads hangs in a mount. */
    private static byte[] readFromMount(Path file) throws IOException {
        Subprocess.ProcessResult result = Subprocess.run(
                Subprocess.builder(List.of(
                        "sh",
                        "-c",
                        "test -L \"$0\" && { test ! -e \"$1\" || cat \"$1\"; }",
                        EtcPve.ROOT.resolve("local").toString(),
                        file.toString())),
                new byte[0],
                MOUNT_WAIT);
        if (result.status() != 0) {
            throw new IOException(result.errors());
        }
        return result.output();
    }

    public List<AlertTarget> targets() {
        return settings.targets();
    }

    /**
     * Returns a result for each target on each node, ordered by target.
     *
     * @param sendsTest whether each node delivers a test alert, whose error then replaces that of its last delivery
     */
    public List<Result> ask(List<AlertTarget> targets, boolean sendsTest) {
        Map<String, CompletableFuture<AlertStatus>> statuses = new TreeMap<>();
        peers.addresses()
                .forEach((node, addresses) ->
                        statuses.put(node, Background.call(() -> status(node, addresses, targets))));
        List<CompletableFuture<Result>> results = new ArrayList<>();
        for (AlertTarget target : targets) {
            statuses.forEach(
                    (node, status) -> results.add(Background.call(() -> result(target, node, status, sendsTest))));
        }
        return results.stream().map(CompletableFuture::join).toList();
    }

    /** Asks twice before it gives up, because a new JVM on a busy machine can miss the timeout by itself. */
    private AlertStatus status(String node, List<String> addresses, List<AlertTarget> targets) throws IOException {
        for (boolean isFirst = true; ; isFirst = false) {
            boolean isLast = !isFirst
                    && targets.stream()
                            .allMatch(target ->
                                    Math.abs(System.currentTimeMillis() - target.addedMs()) > SPREADING.toMillis());
            try {
                AlertStatus status = client.exchange(node, addresses, null);
                if (isLast
                        || targets.stream().allMatch(target -> status.of(target).isPresent())) {
                    return status;
                }
            } catch (IOException e) {
                if (isLast) {
                    throw e;
                }
            }
            host.time().pause(Duration.ofSeconds(1));
        }
    }

    private Result result(AlertTarget target, String node, Future<AlertStatus> status, boolean sendsTest) {
        try {
            AlertStatus.Target state =
                    Background.await(status, Duration.ofMinutes(1)).of(target).orElse(null);
            return state == null
                    ? new Result(target, node, null, "the node has not read this target from /etc/pve")
                    : new Result(
                            target,
                            node,
                            state.waiting(),
                            sendsTest
                                    ? client.test(node, peers.addresses().getOrDefault(node, List.of()), target)
                                    : state.error());
        } catch (IOException e) {
            return new Result(target, node, null, "quorate-api cannot be queried: " + e.getMessage());
        }
    }
}
