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
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.wire.Endian;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ControlClient;
import org.quorate.services.report.QuorumFlag;
import org.quorate.services.report.VoteSummary;

/**
 * Tests tools and daemons of different releases against each other, using the responses and the recording of a node of
 * commit 1f2e2ac in a ring of three.
 */
final class ReleaseCompatibilityTest {
    private static final Path FIRST_RELEASE = Path.of("src/test/resources/org/quorate/cli/1f2e2ac");
    private static final ObjectMapper JSON = new ObjectMapper();

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    /** Returns the recorded response for each request. */
    private static Map<JsonNode, ObjectNode> recorded() throws IOException {
        Map<JsonNode, ObjectNode> answers = new LinkedHashMap<>();
        for (var lines =
                        Files.readAllLines(FIRST_RELEASE.resolve("control.txt")).iterator();
                lines.hasNext(); ) {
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

    @Test
    void anOldRecordingRunsAgain() {
        assertThat(Main.execute("replay", FIRST_RELEASE.resolve("node.rec").toString()))
                .isZero();
        assertThat(console.out()).contains("identical outputs: all 1460 inputs");
    }

    /** Layout 3, written by commit e3458d7: the token lingered by default, also for pmxcfs, and packets followed it. */
    @Test
    void aRecordingOfALingeringTokenRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("e3458d7/lingering-token.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout 3, written by commit e3458d7 while another node of its ring was killed. */
    @Test
    void aRecordingOfAnEvictionOnIcmpErrorsRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("e3458d7/icmp-eviction.rec");
        assertThat(Main.execute("replay", file.toString(), "--step")).isZero();
        assertThat(console.out()).contains("node 3 is gone: its machine refuses packets", "identical outputs: all");
    }

    /** Layout 4, written by a simulated node of commit dea5c75d that could not send, and whose lease renewals kept its link up. */
    @Test
    void aRecordingOfALinkThatWentDownLateRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("dea5c75d/late-link-down.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout 5, written by a simulated node of commit 99ffead0 that lost 85 % of what it sent, and so ignored the others' joins. */
    @Test
    void aRecordingOfDroppedJoinsRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("99ffead0/dropped-joins.rec");
        assertThat(Main.execute("replay", file.toString(), "--step")).isZero();
        assertThat(console.out()).contains("Its joins are ignored", "identical outputs: all");
    }

    /** Layout 6, written by a simulated node of commit a8f54a5c whose pings to a dead node carried the number of its last message. */
    @Test
    void aRecordingOfUnansweredPingsRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("a8f54a5c/unanswered-pings.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout A, written by the daemon of commit edc0d495 below a pmxcfs that would have read bundles. */
    @Test
    void aRecordingOfMulticastAcknowledgementsRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("edc0d495/multicast-acks.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout 9, written by the daemon of commit 2fd675ec after a reload. */
    @Test
    void aRecordingOfAReloadRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("2fd675ec/reload.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout 8, written by a simulated node of commit 318791b3 while it and another node wrote to the file system. */
    @Test
    void aRecordingOfTwoWritersRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("318791b3/two-writers.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout 7, written by a simulated node of commit cc0ed44c that could not send, and lost two commit tokens in a row. */
    @Test
    void aRecordingOfASecondCommitTokenRunsAgain() {
        Path file = FIRST_RELEASE.resolveSibling("cc0ed44c/second-commit.rec");
        assertThat(Main.execute("replay", file.toString())).isZero();
        assertThat(console.out()).contains("identical outputs: all");
    }

    /** Layout 1 is layout 2 without the first byte of the first block, which says whether the file has payloads. */
    @Test
    void theFirstLayoutIsStillRead(@TempDir Path directory) throws IOException {
        byte[] file = Files.readAllBytes(FIRST_RELEASE.resolve("node.rec"));
        int magic = "quorate recording 2\n".length();
        int length = Endian.LITTLE.getInt(file, magic + 1);
        int body = magic + 9;
        CRC32C sum = new CRC32C();
        sum.update(file, body + 1, length - 1);
        Endian.LITTLE.putInt(file, magic + 1, length - 1);
        Endian.LITTLE.putInt(file, magic + 5, (int) sum.getValue());
        byte[] first = new byte[file.length - 1];
        System.arraycopy(file, 0, first, 0, body);
        System.arraycopy(file, body + 1, first, body, first.length - body);
        first[magic - 2] = '1';

        assertThat(Main.execute(
                        "replay",
                        Files.write(directory.resolve("first.rec"), first).toString()))
                .isZero();
        assertThat(console.out()).contains("identical outputs: all 1460 inputs").doesNotContain("replaced with zeros");
    }
}
