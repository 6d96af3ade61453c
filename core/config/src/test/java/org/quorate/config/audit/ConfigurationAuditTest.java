package org.quorate.config.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.audit.SampleConfigurations.edited;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.replay.ConfTestCase;
import org.quorate.config.replay.ConfTestFile;
import org.quorate.config.replay.ConfTestReplay;
import org.quorate.config.replay.RecordedHost;

final class ConfigurationAuditTest {
    private static List<String> told(ConfigurationAudit audit) {
        return audit.problems().stream()
                .map(problem -> problem.kind() + " " + problem.line() + " " + problem.what() + " / " + problem.remedy())
                .toList();
    }

    private static ConfigurationAudit audit(String content) {
        return ConfigurationAudit.here(
                SampleConfigurations.PATH, SampleConfigurations.machineWith(content), StartupDryRun.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/vectors/config-tools/conf-test.json", "/conf-test-more.json"})
    void hasAnErrorExactlyIfTheOriginalRefusesAndGetsToTheEnd(String resource) throws Exception {
        List<String> wrong = new ArrayList<>();
        try (InputStream json = Objects.requireNonNull(getClass().getResourceAsStream(resource))) {
            for (ConfTestCase recorded : ConfTestFile.read(new String(json.readAllBytes(), UTF_8))) {
                ConfigurationAudit audit = ConfigurationAudit.here(
                        ConfTestReplay.path(recorded), ConfTestReplay.machine(recorded), StartupDryRun.NONE);
                if (audit.errors().isEmpty() != (recorded.exit() == 0)
                        || (recorded.conf() != null && told(audit).toString().contains("check again"))) {
                    wrong.add(recorded.name() + ": " + told(audit));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void agreesWithTheReaderWhicheverTwoLinesAreLost() {
        List<String> lines = SampleConfigurations.GOOD.lines().toList();
        for (int first = 0; first < lines.size(); first++) {
            for (int second = first; second < lines.size(); second++) {
                List<String> rest = new ArrayList<>(lines);
                rest.set(first, "");
                rest.set(second, "");
                String content = String.join("\n", rest);
                boolean starts =
                        ConfigurationReader.read(SampleConfigurations.PATH, SampleConfigurations.machineWith(content))
                                instanceof ConfigurationResult.Accepted;
                ConfigurationAudit audit = audit(content);
                assertThat(audit.errors().isEmpty()).as(content).isEqualTo(starts);
                assertThat(told(audit)).as(content).noneMatch(text -> text.contains("check again"));
            }
        }
    }

    @Test
    void aGoodFileHasNoProblem() {
        assertThat(told(audit(SampleConfigurations.GOOD))).isEmpty();
    }

    @Test
    void errorsOfEveryStageAreToldAtOnce() {
        String content = edited(
                "version: 2",
                "version = 2",
                "cluster_name: lab",
                "token: 3000 # ms",
                "config_version: 4",
                "join: 5",
                "nodeid: 3",
                "nodeid: 1",
                "10.20.0.2",
                "10.20.0.2/24",
                "provider: corosync_votequorum",
                "provider: corosync_votequorum\ntwo_node: 1\n}\nlogging {\ndebug: yes");
        assertThat(audit(content).problems())
                .extracting(ConfigurationProblem::line)
                .containsExactly(2, 3, 4, 16, 20, 26, 29);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            totem {           | totem { # ring           | ERROR 1 Extra characters after
            totem {           | totem~{                  | ERROR 2 Missing section name.*totem \\{
            totem {           | totem                    | ERROR 1 Line is not
            secauth: on~}     | secauth: on              | ERROR 1 Missing closing brace of 'totem'.*before line 6
            0.2~    }         | 0.2                      | ERROR 13 Missing closing brace of 'node'.*before line 17
            0.3~    }         | 0.3~}~}                  | ERROR 24 Unexpected closing brace
            nodeid: 2         | nodeid: "2"              | ERROR 15 .*Write 'nodeid: 2'
            nodeid: 2         | nodeid: two              | ERROR 15 .*whole number
            nodeid: 2         | nodeid: 70000            | ERROR 15 nodeid 70000 is above
            cluster_name: lab | token: 3000ms            | ERROR 3 .*Write 'token: 3000'
            totem {           | uidgid {~uid: 4294967295~}~totem { | ERROR 2 .*below 4294967295, or a name
            cluster_name: lab | hold: 3                  | ERROR 3 The token hold timeout.*Change hold
            cluster_name: lab | join: 9000               | ERROR 3 The consensus.*Change join
            cluster_name: lab | transport: udpu          | ERROR 5 crypto_cipher & crypto_hash
            ring0_addr: 10.20.0.1 | `#`                  | ERROR 9 node node1 has no ring0_addr
            ring0_addr: 10.20.0.3 | `#`                  | WARNING 19 node node3 has no address
            10.20.0.3         | fd00::3                  | ERROR 21 .*other nodes have IPv4
            10.20.0.3         | node9                    | MACHINE_ERROR 21 The name 'node9'
            cluster_name: lab | keyfile: /none           | MACHINE_ERROR 3 Could not open /none
            cluster_name: lab | tokne: 5000              | WARNING 3 .*Write token,
            cluster_name: lab | two_node: 1              | WARNING 3 .*belongs in the section quorum
            cluster_name: lab | rrp_mode: passive        | WARNING 3 .*it is a corosync 2 option
            cluster_name: lab | version: 2               | WARNING 3 .*is also set in line 2;
            cluster_name: lab | block_unlisted_ips: off  | WARNING 3 'off' is not understood
            cluster_name: lab | consensus: 1000          | WARNING 3 consensus is below
            cluster_name: lab | token_linger: 3          | WARNING 3 .*has no effect
            secauth: on       | secauth: off             | WARNING 2 Packets are neither encrypted nor authenticated
            10.20.0.3         | 10.20.0.2                | CLUSTER_ERROR 21 .*address 10.20.0.2 twice
            10.20.0.3         | localhost                | WARNING 21 .*loopback
            nodeid: 3         | nodeid: 3~quorum_votes: 2 | WARNING 26 There are 4 votes
            """)
    void oneMistakeIsOneProblem(String good, String bad, String expected) {
        assertThat(told(audit(edited(good.replace('~', '\n'), bad.replace('~', '\n')))))
                .singleElement()
                .asString()
                .matches(expected + ".*");
    }

    @Test
    void whatAnEditorHasDoneIsNamed() {
        assertThat(told(audit(SampleConfigurations.GOOD.replace('\n', '\r'))))
                .singleElement()
                .asString()
                .contains("carriage return");
        assertThat(told(audit('\uFEFF' + SampleConfigurations.GOOD)))
                .singleElement()
                .asString()
                .contains("byte order mark");
    }

    @Test
    void whatTheMachineLacksIsNoErrorOfTheFile() {
        RecordedHost stranger = new RecordedHost("laptop", List.of());
        stranger.addFile(
                SampleConfigurations.PATH,
                (edited("10.20.0.3", "node3") + "uidgid {\nuid: hacluster\n}\nlogging {\nlogfile: /no/log\n}\n")
                        .getBytes(UTF_8));

        assertThat(ConfigurationAudit.here(SampleConfigurations.PATH, stranger, StartupDryRun.NONE)
                        .problems())
                .hasSize(6)
                .allMatch(problem -> problem.kind() == ConfigurationProblem.Kind.MACHINE_ERROR);
        ConfigurationAudit anywhere =
                ConfigurationAudit.anywhere(SampleConfigurations.PATH, stranger, StartupDryRun.NONE);
        assertThat(anywhere.problems()).isEmpty();
        assertThat(anywhere.unresolvedNames()).containsExactly("node3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key: hush",
                "key hush",
                "key = hush",
                "key: hush{hush",
                "kye: hush",
                "key: \"hush\"",
                "key: hush\nkey: hush"
            })
    void theKeyIsNeverShown(String line) {
        assertThat(told(audit(edited("cluster_name: lab", line))))
                .isNotEmpty()
                .noneMatch(text -> text.contains("hush"));
    }
}
