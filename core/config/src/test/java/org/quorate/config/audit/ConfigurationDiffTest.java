package org.quorate.config.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.config.audit.SampleConfigurations.edited;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.replay.RecordedHost;

final class ConfigurationDiffTest {
    private static final String NODE_3 =
            "    node {\n        name: node3\n        nodeid: 3\n        ring0_addr: 10.20.0.3\n    }\n";

    private static ConfigurationDiff diff(String before, String after) throws ConfigurationDiff.InvalidFileException {
        RecordedHost host = SampleConfigurations.machineWith(before);
        host.addFile("/new", after.getBytes(UTF_8));
        return ConfigurationDiff.of(SampleConfigurations.PATH, "/new", host, StartupDryRun.NONE);
    }

    @Test
    void anotherOrderOfNodesAndAWrittenDefaultChangeNothing() throws Exception {
        ConfigurationDiff diff = diff(
                SampleConfigurations.GOOD,
                edited(NODE_3, "", "nodelist {\n", "nodelist {\n" + NODE_3, "secauth: on", "secauth: on\ntoken: 3000"));
        assertThat(diff)
                .isEqualTo(new ConfigurationDiff(
                        List.of(), ConfigurationKeyChange.Effect.NONE, List.of(), List.of(), false));
    }

    @Test
    void aNodeLessChangesDerivedValues() throws Exception {
        ConfigurationDiff diff =
                diff(SampleConfigurations.GOOD, edited(NODE_3, "", "config_version: 4", "config_version: 5"));
        assertThat(diff.effect()).isEqualTo(ConfigurationKeyChange.Effect.RELOAD);
        assertThat(diff.changes())
                .contains(
                        new ConfigurationKeyChange(
                                "totem.token", "3650", "3000", "ms", true, ConfigurationKeyChange.Effect.RELOAD, ""),
                        new ConfigurationKeyChange(
                                "quorum.expected_votes", "3", "2", "", true, ConfigurationKeyChange.Effect.RELOAD, ""),
                        new ConfigurationKeyChange(
                                "nodelist.node[3].ring0_addr",
                                "10.20.0.3",
                                null,
                                "",
                                false,
                                ConfigurationKeyChange.Effect.RELOAD,
                                ""));
        assertThat(diff.warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("node 3 is no longer in the node list"),
                        second -> assertThat(second).contains("With two votes"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            secauth: on       | secauth: on~token: 5000                     | RELOAD
            10.20.0.2         | node2                                       | RELOAD
            name: node2       | name: other                                 | RELOAD
            cluster_name: lab | cluster_name: other                         | RESTART
            secauth: on       | secauth: on~link_mode: active               | RESTART
            secauth: on       | secauth: on~interface {~mcastport: 6000~}   | RESTART_ALL
            secauth: on       | transport: udpu                             | RESTART_ALL
            10.20.0.2         | 10.20.0.9                                   | REFUSED
            nodeid: 2         | nodeid: 9                                   | REFUSED
            """)
    void eachChangeHasItsPrice(String good, String changed, ConfigurationKeyChange.Effect effect) throws Exception {
        ConfigurationDiff diff = diff(SampleConfigurations.GOOD, edited(good, changed.replace('~', '\n')));
        assertThat(diff.effect()).isEqualTo(effect);
        assertThat(diff.refusals().isEmpty()).isEqualTo(effect != ConfigurationKeyChange.Effect.REFUSED);
        assertThat(diff.warnings()).anyMatch(warning -> warning.contains("'config_version: 5'"));
    }

    @ParameterizedTest
    @CsvSource({"4, distributes a file with the same version", "3, does not distribute", "0, does not distribute"})
    void onlyALowerVersionKeepsTheFileFromBeingDistributed(int version, String consequence) throws Exception {
        String changed =
                edited("secauth: on", "secauth: on\ntoken: 5000", "config_version: 4", "config_version: " + version);

        assertThat(diff(SampleConfigurations.GOOD, changed).warnings())
                .filteredOn(warning -> warning.startsWith("config_version was not increased"))
                .singleElement()
                .asString()
                .contains(consequence);
    }

    @Test
    void aChangeOfSeveralVotesGetsAWarningEvenIfTheirSumStays() throws Exception {
        String moved = edited("nodeid: 2", "nodeid: 2\nquorum_votes: 0", "nodeid: 3", "nodeid: 3\nquorum_votes: 2");

        assertThat(diff(SampleConfigurations.GOOD, moved).warnings())
                .anyMatch(warning -> warning.startsWith("2 votes change at once"));
    }

    @Test
    void anotherKeyIsToldButNotShown() throws Exception {
        ConfigurationDiff diff = diff(
                edited("secauth: on", "secauth: on\nkey: " + "hush".repeat(40)),
                edited("secauth: on", "secauth: on\nkye: hush\nkey: " + "hush".repeat(41)));
        assertThat(diff.changes()).extracting(ConfigurationKeyChange::key).containsExactly("totem.key");
        assertThat(diff.toString()).doesNotContain("hush");
    }

    @Test
    void aFileWithAnErrorIsNotCompared() {
        assertThatThrownBy(() -> diff(SampleConfigurations.GOOD, edited("nodeid: 2", "nodeid: 1")))
                .hasMessageStartingWith("/new:15: nodeid 1 appears twice");
    }
}
