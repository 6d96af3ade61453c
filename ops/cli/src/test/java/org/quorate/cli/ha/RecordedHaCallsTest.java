package org.quorate.cli.ha;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays a session with Proxmox's ha-manager 5.2.0. The session's other commands, which write and print the files, run in a shell. Proxmox
 * exits with 2 or 17 where an error number is left over, so those two statuses stand for any failure.
 */
final class RecordedHaCallsTest {
    private static final String PROMPT = "[node1]# ";

    @TempDir
    private Path mount;

    @Test
    void everyCallHasTheRecordedOutputStatusAndFiles() throws Exception {
        HaFixture cluster = new HaFixture(mount);
        SoftAssertions softly = new SoftAssertions();
        int calls = 0;
        for (String step : withWarningsOfMoves(withNothingLost(recording())).split("\n\n")) {
            List<String> lines = step.lines().toList();
            // The last step asks Proxmox's daemon, which is not a part of ha-manager.
            if (!lines.getFirst().startsWith(PROMPT) || lines.getFirst().endsWith("pve-ha-lrm status")) {
                continue;
            }
            String command = lines.getFirst().substring(PROMPT.length());
            boolean isCall = command.startsWith("ha-manager");
            calls += isCall ? 1 : 0;
            int status = Integer.parseInt(lines.getLast().substring("rc=".length()));
            softly.assertThat(isCall ? cluster.run(command.substring("ha-manager".length())) : shell(command))
                    .as(command)
                    .isEqualTo(new HaFixture.Result(
                            stream(lines, "1|"), stream(lines, "2|"), status == 2 || status == 17 ? 255 : status));
        }
        softly.assertAll();
        assertThat(calls).isEqualTo(93);
    }

    /** Proxmox does not say that its master will refuse these moves, and queues one that it has reported as failed. */
    private static String withWarningsOfMoves(String recording) {
        String refusal = ", and the master refuses a move to a node that is not online\n";
        return recording
                .replace("1|migrate vm:101 node2\n", "")
                .replace(
                        " migrate vm:101 node3\n",
                        " migrate vm:101 node3\n2|warning: node 'node3' has the state 'maintenance'" + refusal)
                .replace(
                        " relocate 103 node9\n",
                        " relocate 103 node9\n2|warning: node 'node9' has the state 'unknown'" + refusal);
    }

    /** Proxmox erases what it cannot read, or fails to write the file. */
    private static String withNothingLost(String recording) {
        int start = recording.indexOf("# What the original does not know is lost");
        String rest = recording.substring(start);
        String lastingWarnings = rest.substring(rest.indexOf("2|"), rest.indexOf("rc=", rest.indexOf("2|")));
        return recording.substring(0, start)
                + rest
                        // The guests in the master's status stay managed while the file is damaged.
                        .replace("1|vm:101\n", "1|vm:100\n1|\tstate started\n1|\n1|vm:101\n")
                        .replace(
                                "1|vm:102\n1|\n",
                                "1|vm:102\n1|\n1|vm:103\n1|\tstate started\n1|\n1|vm:104\n1|\tstate disabled\n1|\n")
                        .replace("'nodes'\nrc=0", "'nodes'\n" + lastingWarnings + "rc=0")
                        .replace("1|vm: 101\n1|\tstate started\n", """
                                1|# a remark
                                1|systemd: nginx
                                1|\tstate started
                                1|
                                1|vm: 101
                                1|\tstate started
                                1|\tafter vm:100
                                1|\tmax_restart many
                                """)
                        .replace("1|node-affinity: mixed\n1|\tnodes node1\n1|\tresources systemd:nginx,vm:101\n", """
                                1|order: first
                                1|\tresources vm:101,vm:102
                                1|
                                1|node-affinity: mixed
                                1|\tnodes node1
                                1|\tresources systemd:nginx,vm:101
                                1|\tweight 3
                                """)
                        .replace("2|delete ha rule failed: unknown section type ''\nrc=255", "rc=0");
    }

    private static String recording() throws IOException {
        try (InputStream file = Objects.requireNonNull(
                RecordedHaCallsTest.class.getResourceAsStream("/vectors/pvecm/cli-ha-manager.txt"))) {
            return new String(file.readAllBytes(), UTF_8);
        }
    }

    private static String stream(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()) + '\n')
                .collect(Collectors.joining());
    }

    private HaFixture.Result shell(String command) throws IOException, InterruptedException {
        String script = command.replace("/etc/pve/", "./").replace("$(date +%s)", Long.toString(HaFixture.NOW));
        Process shell =
                new ProcessBuilder("sh", "-c", script).directory(mount.toFile()).start();
        return new HaFixture.Result(
                new String(shell.getInputStream().readAllBytes(), UTF_8),
                new String(shell.getErrorStream().readAllBytes(), UTF_8),
                shell.waitFor());
    }
}
