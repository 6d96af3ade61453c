package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PlatformFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.ConfigFileProbe;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.ProbeDeadline;

/**
 * Collects the facts of a cluster whose other nodes have nothing but ssh. It starts a {@link ProbeServer} on every
 * node, lets each run its probes once to load their code, and then queries all at the same moment. Neither the
 * transfers nor the start of the JVMs are thus part of any measurement. An instance is used once.
 */
public final class StandaloneCollector {
    private static final int PARALLEL_LOGINS = 8;

    /**
     * What was collected.
     *
     * @param platforms by node id
     * @param platformFailures why a node that has answered is missing from {@code platforms}, by node id
     */
    public record Result(
            ClusterFacts cluster, Map<Long, PlatformFacts> platforms, Map<Long, String> platformFailures) {}

    private record Connection(String address, ProbeSession session) {}

    @FunctionalInterface
    private interface Step {
        void run(CorosyncSettings.ConfiguredNode node) throws IOException, InterruptedException;
    }

    private final NodePaths paths = NodePaths.machine();
    private final Path home;
    private final Duration timeout;
    private final Consumer<String> progress;
    private final Map<Long, Connection> connections = new ConcurrentHashMap<>();
    private final Map<Long, NodeQueryResult> answers = new ConcurrentHashMap<>();
    private final Map<Long, PlatformFacts> platforms = new ConcurrentHashMap<>();
    private final Map<Long, String> platformFailures = new ConcurrentHashMap<>();

    /**
     * Creates a collector.
     *
     * @param home the directory with the launcher, the runtime and the jars
     * @param timeout the longest wait for any one answer of a node
     * @param progress receives a line for each step, from several threads
     */
    public StandaloneCollector(Path home, Duration timeout, Consumer<String> progress) {
        this.home = home;
        this.timeout = timeout;
        this.progress = progress;
    }

    /**
     * Examines the cluster. Another node that fails is part of the result.
     *
     * @throws IOException if this node cannot be examined
     */
    public Result take(boolean asksOthers) throws IOException, InterruptedException {
        progress.accept("examining this node");
        // In a session of its own, no Ctrl-C interrupts a probe that has yet to delete its file.
        List<String> server = List.of("setsid", home.resolve("quorate-doctor").toString(), ProbeServer.ARGUMENT);
        try (ProbeSession local = new ProbeSession(server, timeout)) {
            String _ = local.ask("");
            NodeFacts first = FactsJson.read(
                    FactsJson.MAPPER.readTree(local.ask(request())).path("facts"));
            List<CorosyncSettings.ConfiguredNode> listed =
                    RealClusterFactsCollector.listed(first, new ConfigFileProbe(paths).settings());
            RespondingNode own = RealClusterFactsCollector.own(first, listed);
            List<CorosyncSettings.ConfiguredNode> nodes = new ArrayList<>(listed);
            nodes.removeIf(node -> node.id() == own.id());
            nodes.forEach(node -> fail(node, NodeQueryResult.NOT_QUERIED));
            if (asksOthers && !nodes.isEmpty()) {
                startServers(nodes, first);
            }
            nodes.removeIf(node -> !connections.containsKey(node.id()));
            return measure(own, local, nodes);
        } finally {
            connections.values().forEach(connection -> connection.session.close());
        }
    }

    /** An overloaded node must report what it has before the wait for it ends. */
    private String request() {
        return Long.toString(timeout.toMillis() * 3 / 4);
    }

    private void startServers(List<CorosyncSettings.ConfiguredNode> nodes, NodeFacts own)
            throws IOException, InterruptedException {
        progress.accept("logging in on " + TextFormatting.count(nodes.size(), "other node"));
        RuntimeTransfer transfer = RuntimeTransfer.of(home);
        SshLogin.SharedKeys keys = sharedKeys(own);
        AtomicInteger turns = new AtomicInteger();
        inParallel(nodes, PARALLEL_LOGINS, node -> {
            Optional<String> management = keys == SshLogin.SharedKeys.READABLE
                    ? ManagementAddresses.of(paths, node, ProbeDeadline.of(NodeFactsCollector.USUAL_BUDGET))
                    : Optional.empty();
            ProbeSession session = new SshLogin(node, management, keys).connect((address, command) -> {
                ProbeSession attempt = new ProbeSession(command, timeout);
                connections.put(node.id(), new Connection(address, attempt));
                transfer.prepare(attempt);
                return attempt;
            });
            transfer.send(
                    session,
                    () -> progress.accept("copying the doctor into the memory of %s (%d of %d)"
                            .formatted(node.name(), turns.incrementAndGet(), nodes.size())));
            String _ = session.ask(request());
        });
    }

    private static SshLogin.SharedKeys sharedKeys(NodeFacts own) {
        PmxcfsFacts tree = own.tree();
        if (tree == null) {
            return own.pveCluster().isEmpty() ? SshLogin.SharedKeys.NONE : SshLogin.SharedKeys.READABLE;
        }
        return tree.state() == PmxcfsFacts.State.SILENT ? SshLogin.SharedKeys.HANGING : SshLogin.SharedKeys.READABLE;
    }

    private Result measure(RespondingNode own, ProbeSession local, List<CorosyncSettings.ConfiguredNode> others)
            throws IOException, InterruptedException {
        progress.accept("measuring on " + TextFormatting.count(others.size() + 1L, "node"));
        // Until then a node would repeat its first answer.
        Thread.sleep(NodeFactsCollector.FRESH);
        Future<String> ownAnswer = ProbeSession.inBackground(() -> local.ask(request()));
        inParallel(others, others.size() + 1, node -> {
            Connection connection = Objects.requireNonNull(connections.get(node.id()));
            long sentMs = System.currentTimeMillis();
            byte[] body = connection.session.ask(request()).getBytes(UTF_8);
            NodeQueryResult answer = FactsClient.result(node, connection.address, body, "", sentMs, true);
            answers.put(node.id(), RealClusterFactsCollector.unlessForeign(answer, own));
            readPlatform(node.id(), body);
        });
        byte[] body = ProbeSession.await(ownAnswer, timeout).getBytes(UTF_8);
        NodeFacts facts = FactsJson.read(FactsJson.parseResponse(body).path("facts"));
        readPlatform(own.id(), body);
        answers.put(own.id(), new NodeQueryResult(own.id(), own.name(), facts, "", "", 0));
        return new Result(
                new ClusterFacts(new RespondingNode(own.id(), own.name(), facts), List.copyOf(answers.values()), null),
                Map.copyOf(platforms),
                Map.copyOf(platformFailures));
    }

    /** One response is parsed at a time, to bound the memory. */
    private synchronized void readPlatform(long id, byte[] body) throws IOException {
        JsonNode answer = FactsJson.parseResponse(body);
        if (answer.path("platform").isObject()) {
            platforms.put(id, FactsJson.MAPPER.treeToValue(answer.path("platform"), PlatformFacts.class));
        } else {
            platformFailures.put(id, answer.path("platform_failure").asText());
        }
    }

    private void inParallel(List<CorosyncSettings.ConfiguredNode> nodes, int threads, Step step)
            throws InterruptedException {
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            List<Future<Boolean>> steps = nodes.stream()
                    .map(node -> pool.submit(() -> {
                        step.run(node);
                        return true;
                    }))
                    .toList();
            for (int i = 0; i < nodes.size(); i++) {
                try {
                    steps.get(i).get();
                } catch (ExecutionException failed) {
                    fail(
                            nodes.get(i),
                            NodeQueryResult.sshFailure(String.valueOf(
                                    (failed.getCause() instanceof IOException cause ? cause : failed).getMessage())));
                }
            }
        }
    }

    private void fail(CorosyncSettings.ConfiguredNode node, String failure) {
        boolean wasTried = !failure.equals(NodeQueryResult.NOT_QUERIED);
        String address = node.addresses().values().stream().findFirst().orElse(node.name());
        answers.put(node.id(), new NodeQueryResult(node.id(), node.name(), null, address, failure, 0, false, wasTried));
        Connection connection = connections.remove(node.id());
        if (connection != null) {
            connection.session.close();
        }
    }
}
