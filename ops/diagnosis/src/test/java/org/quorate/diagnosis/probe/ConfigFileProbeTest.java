package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.diagnosis.fact.CorosyncSettings;

class ConfigFileProbeTest {
    private static final String CONF = """
            totem {
              version: 2
              cluster_name: first
            }
            nodelist {
              node {
                name: node7
                nodeid: 7
                ring0_addr: 127.0.0.1
              }
            }
            """;

    @Test
    void aMisspelledKeyIsReportedWithoutItsValue(@TempDir Path directory) throws IOException {
        assertThat(new ConfigFileProbe(site(directory, CONF))
                        .read()
                        .orElseThrow()
                        .conf()
                        .unknownKeys())
                .isEmpty();

        String text = CONF + "quorum {\n two_nodes: 1\n}\n";
        assertThat(new ConfigFileProbe(site(directory, text))
                        .read()
                        .orElseThrow()
                        .conf()
                        .unknownKeys())
                .containsExactly("quorum.two_nodes is not known and has no effect; did you mean two_node?");
    }

    @Test
    void anErrorDoesNotQuoteTheCommandOfAHeuristic(@TempDir Path directory) throws IOException {
        String text = CONF + "quorum {\n device {\n heuristics {\n exec_a /bin/chk hunter2 http://h/\n }\n }\n}\n";

        assertThat(new ConfigFileProbe(site(directory, text))
                        .read()
                        .orElseThrow()
                        .toString())
                .contains("heuristics.exec_a(hidden)\" into icmap")
                .doesNotContain("hunter2");
        assertThat(ConfigFileProbe.parse(text).error()).contains("exec_a").doesNotContain("hunter2");
    }

    @Test
    void oneSurveySeesOneVersionOfTheFile(@TempDir Path directory) throws IOException {
        NodePaths nodePaths = site(directory, CONF);
        ConfigFileProbe source = new ConfigFileProbe(nodePaths);
        CorosyncSettings first = source.settings();
        Files.writeString(nodePaths.conf(), CONF.replace("first", "second"));

        ConfigFileProbe.Reading reading = source.read().orElseThrow();

        assertThat(reading.conf().refusal()).isEmpty();
        assertThat(reading.localId()).isEqualTo(7);
        assertThat(reading.conf().settings()).isEqualTo(first);
        assertThat(first.text("totem.cluster_name")).isEqualTo("first");
        assertThat(new ConfigFileProbe(nodePaths).settings().text("totem.cluster_name"))
                .isEqualTo("second");
    }

    @Test
    void aFileIsRefusedInTheWordsOfAStart(@TempDir Path directory) throws IOException {
        for (String text : new String[] {CONF + "quorum {\n", CONF.replace("version: 2", "version: 3")}) {
            NodePaths nodePaths = site(directory, text);
            ConfigurationResult start = ConfigurationReader.read(
                    nodePaths.conf().toString(), new ReadOnlyHostEnvironment(directory.toString(), "node7"));

            ConfigFileProbe.Reading reading =
                    new ConfigFileProbe(nodePaths).read().orElseThrow();

            assertThat(start)
                    .isInstanceOfSatisfying(
                            ConfigurationResult.Refused.class,
                            refused -> assertThat(reading.conf().refusal())
                                    .isEqualTo(refused.text().strip()));
            assertThat(reading.localId()).isZero();
        }
    }

    private static NodePaths site(Path directory, String text) throws IOException {
        return new NodePaths(
                Files.writeString(directory.resolve("corosync.conf"), text),
                directory,
                directory.resolve("config.db"),
                new NodePaths.LocalClusterNode("node7", directory, directory, Map::of));
    }

    @Test
    void theCommandLinesOfHeuristicsAreHidden() {
        CorosyncSettings settings = ConfigFileProbe.settings(CONF + """
                quorum {
                  device {
                    heuristics {
                      mode: on
                      exec_db: /usr/bin/mysql -psecret
                      exce_misspelled: /usr/bin/mysql -psecret
                    }
                  }
                }
                """);
        assertThat(settings.values())
                .containsEntry("quorum.device.heuristics.mode", "on")
                .containsEntry("quorum.device.heuristics.exec_db", "(hidden)");
        assertThat(settings.toString()).doesNotContain("secret");
    }
}
