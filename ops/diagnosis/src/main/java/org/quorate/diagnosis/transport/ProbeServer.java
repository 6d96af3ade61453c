package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.config.audit.StartupDryRun;
import org.quorate.diagnosis.fact.PlatformFacts;
import org.quorate.diagnosis.probe.ConfigFileProbe;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.PlatformProbe;
import org.quorate.diagnosis.probe.ProbeDeadline;

/**
 * Runs a node's probes for {@code quorate-doctor}. Each line of standard input that is not empty requests the facts,
 * and has the time in ms up to which an overload may stretch the probes.
 * The server finishes the running probes and returns when the input ends, or is silent for 30 s.
 */
public final class ProbeServer {
    /** The argument with which the launcher starts the server. */
    public static final String ARGUMENT = "--serve-probes";

    private static final Duration SILENCE = Duration.ofSeconds(30);

    /** It is longer than the agent's, because this JVM has no AOT cache. */
    private static final Duration BUDGET = Duration.ofSeconds(6);

    private ProbeServer() {}

    /** @param dryRun predicts the start of Quorate's daemon */
    public static void serve(StartupDryRun dryRun) throws IOException {
        NodePaths paths = NodePaths.machine();
        NodeFactsCollector collector = new NodeFactsCollector(paths);
        Future<PlatformFacts> platform =
                ProbeSession.inBackground(() -> PlatformProbe.read(paths, dryRun, ProbeDeadline.of(SILENCE)));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        System.out.println(ProbeSession.PREFIX + "started");
        try {
            for (String request = awaitRequest(in); request != null; request = awaitRequest(in)) {
                Duration limit = Duration.ofMillis(Long.parseLong(request));
                System.out.println(ProbeSession.PREFIX + answer(collector, platform, limit));
            }
        } finally {
            collector.removeProbeFiles();
        }
    }

    private static @Nullable String awaitRequest(BufferedReader in) throws IOException {
        String line = "";
        while (line != null && line.isEmpty()) {
            line = ProbeSession.await(ProbeSession.inBackground(in::readLine), SILENCE);
        }
        return line;
    }

    private static JsonNode answer(NodeFactsCollector collector, Future<PlatformFacts> platform, Duration limit) {
        ProbeDeadline deadline = ProbeDeadline.of(BUDGET, limit);
        ConfigFileProbe conf = new ConfigFileProbe(collector.site(), PlatformProbe.hasQuorate());
        ObjectNode answer = FactsResponse.of(() -> collector.gather(BUDGET, limit, false, conf));
        try {
            return answer.set("platform", FactsJson.MAPPER.valueToTree(deadline.await(platform)));
        } catch (IOException failed) {
            return answer.put("platform_failure", failed.getMessage());
        }
    }
}
