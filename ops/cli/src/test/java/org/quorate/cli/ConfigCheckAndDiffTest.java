package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.command.ExitCode;

final class ConfigCheckAndDiffTest {
    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    /** Writes a configuration of three nodes. The extra text comes first, so it begins on line 1. */
    static String file(Path path, String more) throws IOException {
        String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> "node {\nname: n%d\nnodeid: %d\nring0_addr: 127.0.0.%d\n}\n".formatted(id, id, id))
                .collect(Collectors.joining());
        return Files.writeString(
                        path,
                        more.replace('~', '\n')
                                + "\ntotem {\nversion: 2\ncluster_name: demo\nsecauth: on\n}\nnodelist {\n" + nodes
                                + "}\n")
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum {~provider: votequorum~}                                                   | 2
            quorum {~provider: corosync_votequorum~last_man_standing: 1~device {~model: net~net {~host: 127.0.0.9~algorithm: lms~}~}~} | 3
            quorum {~provider: corosync_votequorum~expected_votes: 5~device {~model: net~net {~host: 127.0.0.9~algorithm: lms~}~}~}  | 3
            quorum {~provider: corosync_votequorum~auto_tie_breaker: 1~last_man_standing: 1~} | 3
            quorum {~provider: corosync_votequorum~two_node: 1~allow_unsafe_two_node: yes~device {~model: net~net {~host: 127.0.0.9~algorithm: lms~}~}~} | 3
            totem {~interface {~knet_transport: sctp~}~}                                      | 3
            system {~sched_rr: no~priority: high~}                                            | 3
            """)
    void whatOnlyAStartRefusesHasItsLine(String content, int line, @TempDir Path directory) throws IOException {
        String file = file(directory.resolve("c"), content);
        assertThat(Main.execute("config", "check", "--any-machine", file)).isOne();
        assertThat(console.out())
                .startsWith(file + ':' + line + ": error: ")
                .contains("\n1 error, ")
                .doesNotContain("check again");
    }

    @Test
    void aValueThatTheQuorumDeviceRefusesIsAnError(@TempDir Path directory) throws IOException {
        String file = file(
                directory.resolve("c"),
                "quorum {~provider: corosync_votequorum~device {~model: net~net {~host: 127.0.0.9~"
                        + "algorithm: ffsplitt~port: 99999~handover: maybe~}~}~}");
        assertThat(Main.execute("config", "check", "--any-machine", file)).isOne();
        assertThat(console.out())
                .contains(
                        file + ":7: error: 'ffsplitt'",
                        file + ":8: error: '99999'",
                        file + ":9: error: 'maybe'",
                        "\n3 errors, ",
                        "but its quorum device would not");
    }

    @Test
    void warningsAloneAreNoFailureAndNoFileIsMade(@TempDir Path directory) throws IOException {
        String file = file(
                directory.resolve("c"),
                "quorate {~recording: \u001B[2Jmuch~}~logging {~logfile: " + directory + "/log~}");
        assertThat(Main.execute("config", "check", "--any-machine", file)).isZero();
        assertThat(console.out())
                .contains(file + ":2: warning: quorate.recording is neither", "Not checked: ", "0 errors, 2 warnings")
                .doesNotContain("\u001B");
        assertThat(directory.resolve("log")).doesNotExist();
    }

    @Test
    void theStatusOfADiffSaysWhatItTakes(@TempDir Path directory) throws IOException {
        String old = file(directory.resolve("old"), "");
        assertThat(Main.execute("config", "diff", old, file(directory.resolve("a"), "totem {~token: 5000~}")))
                .isZero();
        assertThat(console.out().replaceAll("  +", " | ").lines())
                .contains(
                        "totem.token | 3650 -> 5650 ms | reload",
                        "totem.consensus | 4380 -> 6780 ms | reload (derived)",
                        "A reload is enough.");
        assertThat(Main.execute("config", "diff", old, file(directory.resolve("b"), "totem {~netmtu: 1400~}")))
                .isEqualTo(ExitCode.DEGRADED);
        assertThat(Main.execute("config", "diff", old, directory + "/none")).isOne();
        assertThat(console.err()).contains("none: Can't read the file: No such file");
    }

    @ParameterizedTest
    @CsvSource({
        "2, '', 0, A reload is enough.",
        "3, '', 0, Do not apply this file",
        "3, totem {~netmtu: 1400~}, 100, Do not apply this file",
        "3, totem {~interface {~mcastport: 6000~}~}, 100, Do not apply this file"
    })
    void aDiffAdvisesAgainstChangingSeveralVotes(
            int votes, String more, int status, String advice, @TempDir Path directory) throws IOException {
        String quorum = "quorum {~provider: corosync_votequorum~}~";
        Path next = Path.of(file(directory.resolve("new"), quorum + more));
        Files.writeString(next, Files.readString(next).replace("nodeid: 3", "nodeid: 3\nquorum_votes: " + votes));

        assertThat(Main.execute("config", "diff", file(directory.resolve("old"), quorum), next.toString()))
                .isEqualTo(status);
        assertThat(console.out().lines().toList().getLast()).startsWith(advice);
    }
}
