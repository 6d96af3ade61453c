package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ControlClient;
import org.quorate.services.report.QuorumFlag;
import org.quorate.services.report.VoteSummary;

/**
 * Tests the control protocol against the responses that a node in a ring of three gave in its first version.
 */
final class ReleaseCompatibilityTest {
    private static final Path RECORDED = Path.of("src/test/resources/org/quorate/cli/control/version-1.txt");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the recorded response for each request. */
    private static Map<JsonNode, ObjectNode> recorded() throws IOException {
        Map<JsonNode, ObjectNode> answers = new LinkedHashMap<>();
        for (var lines = Files.readAllLines(RECORDED).iterator(); lines.hasNext(); ) {
            answers.put(JSON.readTree(lines.next()), (ObjectNode) JSON.readTree(lines.next()));
        }
        return answers;
    }

    @Test
    void todaysDaemonAnswersWithEveryMemberThatAnOldToolReads(@TempDir Path directory) throws Exception {
        try (RecordingDaemonFixture daemon = RecordingDaemonFixture.start(directory, "127.0.0.46", "off");
                SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(daemon.controlSocket()))) {
            BufferedReader answers = new BufferedReader(Channels.newReader(channel, UTF_8));
            for (var then : recorded().entrySet()) {
                channel.write(UTF_8.encode(then.getKey() + "\n"));
                JsonNode answer = JSON.readTree(answers.readLine());
                assertThat(answer.get("status")).isEqualTo(then.getValue().get("status"));
                Map<String, JsonNodeType> now = JsonMemberPaths.of(answer);
                // A single node has no round-trip time to report.
                now.replaceAll((path, type) -> path.endsWith(".latency_us")
                        ? JsonMemberPaths.of(then.getValue()).getOrDefault(path, type)
                        : type);
                assertThat(now).containsAllEntriesOf(JsonMemberPaths.of(then.getValue()));
            }
        }
    }

    @ParameterizedTest(name = "with members and flags of the future: {0}")
    @ValueSource(booleans = {false, true})
    void todaysToolReadsAnotherDaemon(boolean isNewer, @TempDir Path directory) throws Exception {
        Path socket = directory.resolve("s");
        try (ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket))) {
            FutureTask<Integer> daemon = new FutureTask<>(() -> answerAsRecorded(server, isNewer));
            Thread.ofVirtual().start(daemon);
            try (ClusterAccess access = ControlClient.connect(socket, Duration.ofSeconds(30))) {
                assertThat(access.info().product()).isEqualTo("Quorate 0.1.0");
                assertThat(access.quorumStatus().votes())
                        .isEqualTo(new VoteSummary(3, 3, 3, 2, Set.of(QuorumFlag.QUORATE), null));
                assertThat(access.linkStatus().nodes())
                        .extracting(node -> node.name())
                        .containsExactly("node1", "node2", "node3");
                assertThat(access.nodeStatus(1).reachable()).isTrue();
                assertThatThrownBy(() -> access.setVotes(9, 2)).hasMessage("CS_ERR_NAME_NOT_FOUND");
            }
            assertThat(daemon.get()).isEqualTo(5);
        }
    }

    private static int answerAsRecorded(ServerSocketChannel server, boolean isNewer) throws IOException {
        int answered = 0;
        try (SocketChannel channel = server.accept()) {
            BufferedReader requests = new BufferedReader(Channels.newReader(channel, UTF_8));
            for (String line = requests.readLine(); line != null; line = requests.readLine(), answered++) {
                ObjectNode request = (ObjectNode) JSON.readTree(line);
                int id = request.get("id").asInt();
                ObjectNode answer = Objects.requireNonNull(recorded().get(request.put("id", 1)), line);
                if (isNewer) {
                    extend(answer);
                }
                channel.write(UTF_8.encode(answer.put("id", id) + "\n"));
            }
        }
        return answered;
    }

    private static void extend(JsonNode json) {
        json.forEach(ReleaseCompatibilityTest::extend);
        if (json instanceof ObjectNode object) {
            object.putObject("to_come").put("what", 1);
            if (object.get("flags") instanceof ArrayNode flags) {
                flags.add("to_come");
            }
        }
    }
}
