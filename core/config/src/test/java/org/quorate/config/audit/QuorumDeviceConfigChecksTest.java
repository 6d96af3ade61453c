package org.quorate.config.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.key.EffectiveValue;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.replay.RecordedHost;

final class QuorumDeviceConfigChecksTest {
    /** Returns a file with a quorum device. The given text starts at line 31, inside the net section. */
    private static String withDevice(String text) {
        return SampleConfigurations.edited(
                "nodeid: 3",
                "nodeid: 3\nquorum_votes: 1",
                "corosync_votequorum",
                "corosync_votequorum\ndevice {\nmodel: net\nnet {\nhost: 10.20.0.9\n" + text.replace('~', '\n')
                        + "\n}\nvotes: 1\n}");
    }

    private static ConfigurationAudit audit(String content) {
        return ConfigurationAudit.here(
                SampleConfigurations.PATH, SampleConfigurations.machineWith(content), StartupDryRun.NONE);
    }

    private static ConfigurationResult.Accepted start(RecordedHost host) {
        return (ConfigurationResult.Accepted) ConfigurationReader.read(SampleConfigurations.PATH, host);
    }

    private static ConfigurationDiff diff(String before, String after) throws ConfigurationDiff.InvalidFileException {
        RecordedHost host = SampleConfigurations.machineWith(before);
        host.addFile(
                "/new", after.replace("config_version: 4", "config_version: 5").getBytes(UTF_8));
        return ConfigurationDiff.of(SampleConfigurations.PATH, "/new", host, StartupDryRun.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            algorithm: ffsplitt          | 31 | Write 'algorithm: ffsplit' if you meant that, or else one of these: ffsplit, lms, 2nodelms
            algorithm: test              | 31 | net_test_algorithm_enabled
            port: 99999                  | 31 | Write a whole number from 1 to 65535
            handover: maybe              | 31 | Write one of these: on, off
            tie_breaker: 0               | 31 | lowest, highest, or 1 to 4294967295
            second_host: 10.20.0.9       | 31 | Name another server
            second_host: 10.20.0.9~second_port: 05403 | 31 | Name another server
            second_host: 10.20.0.09      | 31 | octal
            }~heuristics {~interval: 30s | 33 | a whole number of ms from 1000 to 3600000
            }~timeout: 5~net {           | 32 | a whole number of ms from 10 to 36000000
            """)
    void aValueThatTheDeviceRefusesIsAnErrorThatStopsNoNode(String text, int line, String remedy) {
        ConfigurationAudit audit = audit(withDevice(text));
        assertThat(audit.problems())
                .filteredOn(ConfigurationProblem::isError)
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.kind()).isEqualTo(ConfigurationProblem.Kind.DEVICE_ERROR);
                    assertThat(problem.line()).isEqualTo(line);
                    assertThat(problem.remedy()).contains(remedy);
                });
        assertThat(audit.hasErrors()).isTrue();
        assertThat(audit.errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            host: 10.20.0.9 | host: 10.20.0.9~algoritm: lms        | Write algorithm, if you meant that
            host: 10.20.0.9 | host: 10.20.0.9~}~heuristics {~mdoe: on | Write mode, if you meant that
            model: net      | model: disk                          | Write 'model: net', unless another program provides the quorum device
            """)
    void otherMistakesAreWarnings(String good, String bad, String remedy) {
        ConfigurationAudit audit = audit(withDevice("").replace(good.replace('~', '\n'), bad.replace('~', '\n')));
        assertThat(audit.hasErrors()).isFalse();
        assertThat(audit.problems()).extracting(ConfigurationProblem::remedy).contains(remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            }~votes: 1      | }               | quorum.device.votes
            }~votes: 1      | }~votes: 0      | quorum.device.votes
            host: 10.20.0.9 | port: 5403      | quorum.device.net.host
            host: 10.20.0.9 | host:           | quorum.device.net.host
            cluster_name:   | # cluster_name: | totem.cluster_name
            3~quorum_votes: 1 | 3~quorum_votes: 2 | nodelist.node.2.quorum_votes
            """)
    void whatElseTheDeviceNeedsIsAnErrorIfItIsMissing(String good, String bad, String key) {
        ConfigurationAudit audit = audit(withDevice("").replace(good.replace('~', '\n'), bad.replace('~', '\n')));
        assertThat(audit.problems())
                .filteredOn(ConfigurationProblem::isError)
                .extracting(ConfigurationProblem::kind, ConfigurationProblem::key)
                .containsExactly(tuple(ConfigurationProblem.Kind.DEVICE_ERROR, key));
    }

    /** corosync 3.1.7 starts with these values, and corosync-cmapctl shows each as a string. */
    @Test
    void theEngineStartsAndReloadsWithAnyValueAndStoresItAsText() {
        RecordedHost host = SampleConfigurations.machineWith(withDevice("port: 99999\nalgorithm: ffsplitt"));
        ConfigurationResult.Accepted running = start(host);
        assertThat(running.map().get("quorum.device.net.port")).isEqualTo(CmapValue.string("99999"));

        host.addFile(
                SampleConfigurations.PATH,
                withDevice("handover: maybe~}~heuristics {~timeout: 5").getBytes(UTF_8));
        ReloadResult.Ready reload = (ReloadResult.Ready)
                ConfigurationReload.prepare(SampleConfigurations.PATH, host, running.map(), running.configuration());
        assertThat(reload.changed())
                .containsEntry("quorum.device.net.handover", CmapValue.string("maybe"))
                .containsEntry("quorum.device.heuristics.timeout", CmapValue.string("5"));
        assertThat(reload.changed().keySet()).noneMatch(key -> key.startsWith(ConfigurationReload.PENDING));
    }

    @Test
    void theValuesInEffectIncludeDefaultsAndEachCommand() {
        assertThat(EffectiveValue.allOf(
                        start(SampleConfigurations.machineWith(withDevice("}~heuristics {~exec_ping: /bin/true")))
                                .map()))
                .extracting(value -> value.path() + '=' + value.text())
                .contains(
                        "quorum.device.net.port=5403",
                        "quorum.device.net.connect_timeout=8000",
                        "quorum.device.heuristics.exec_ping=/bin/true");
    }

    @Test
    void aFileWithSuchAnErrorCanBeComparedWithItsCorrection() throws ConfigurationDiff.InvalidFileException {
        ConfigurationDiff corrected = diff(withDevice("port: 99999"), withDevice("port: 9999"));
        assertThat(corrected.effect()).isEqualTo(ConfigurationKeyChange.Effect.RESTART);
        assertThat(corrected.warnings()).isEmpty();
        assertThat(diff(withDevice("port: 99999"), "\n" + withDevice("port: 99999"))
                        .warnings())
                .isEmpty();
        assertThat(diff(withDevice("port: 99999"), withDevice("port: 0")).warnings())
                .singleElement()
                .asString()
                .contains("'0'");
    }
}
