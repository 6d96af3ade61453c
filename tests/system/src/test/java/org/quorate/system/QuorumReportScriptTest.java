package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script that answers {@code corosync-quorumtool -s} without a JVM. The original tool says what it must print. */
class QuorumReportScriptTest extends InteropTest {
    private static final String SCRIPT =
            Path.of("../../packaging/quorum-report.pl").toAbsolutePath().toString();
    private static final String DATE = "Date: +\\w{3} \\w{3} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d \\d{4}\n";

    @Test
    void itPrintsWhatTheOriginalPrintsOrLeavesItToTheRealTool() {
        try (Cluster cluster = Cluster.of("quorum-report", RingSettings.patient(), QUORATE, QUORATE)) {
            cluster.form();
            QuorateNode node = (QuorateNode) cluster.node(1);
            awaitLikeTheOriginal(node, 0);
            cluster.node(2).kill();
            awaitLikeTheOriginal(node, 2);

            node.pause();
            assertThat(report(node)).isEqualTo(new ExternalCommand.Outcome(1, "", ""));
            node.resume();
            node.kill();
            assertThat(report(node)).isEqualTo(new ExternalCommand.Outcome(1, "", ""));
        }
    }

    @Test
    void aNameThatNeedsAnEscapeIsLeftToTheRealTool(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("socket");
        try (ServerSocketChannel daemon =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket))) {
            for (String name : List.of("a\\\"b", "a\\\\nb", "a\\tb")) {
                CompletableFuture<ExternalCommand.Outcome> outcome = CompletableFuture.supplyAsync(() ->
                        ExternalCommand.of("perl", SCRIPT, socket.toString()).run());
                try (SocketChannel client = daemon.accept()) {
                    client.write(
                            UTF_8.encode("{\"id\":null,\"status\":\"CS_OK\",\"result\":{\"quorate\":true,\"text\":\""
                                    + name + "\\n\"}}\n"));
                    assertThat(outcome.join()).as(name).isEqualTo(new ExternalCommand.Outcome(1, "", ""));
                }
            }
        }
    }

    /** On a busy machine the script may give up, as it should. */
    private static void awaitLikeTheOriginal(QuorateNode node, int status) {
        Deadline.seconds(60).await("the status " + status + " of both", () -> {
            ExternalCommand.Outcome original = node.run("corosync-quorumtool", "-s");
            ExternalCommand.Outcome report = report(node);
            return original.exit() == status
                    && report.exit() == 200 + status
                    && withoutDate(report).equals(withoutDate(original));
        });
    }

    private static String withoutDate(ExternalCommand.Outcome outcome) {
        assertThat(outcome.stdout()).containsPattern(DATE);
        return outcome.stdout().replaceFirst(DATE, "");
    }

    private static ExternalCommand.Outcome report(QuorateNode node) {
        return node.run("perl", SCRIPT, node.controlSocket().toString());
    }
}
