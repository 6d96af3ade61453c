package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulation.SimulatedClusterBuilder;

/** Tests the QDevice programs when no daemon is running. */
final class QdeviceCommandsTest {
    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    static Stream<JsonNode> recorded() throws IOException {
        return new ObjectMapper()
                .readTree(new File("../../core/qdevice/src/test/resources/tool-outputs.json"))
                .valueStream()
                .filter(run -> run.path("stderr").asText().contains("running?")
                        || run.path("state").asText().equals("any"));
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void theyAnswerAsRecorded(JsonNode run, @TempDir Path empty) {
        String line = run.path("command")
                .asText()
                .replace("corosync-", "")
                .replace("-tool ", "-tool -p " + empty.resolve("socket") + ' ');
        assertThat(Main.execute(line.split(" ")))
                .isEqualTo(run.path("exit_status").asInt());
        assertThat(console.out()).isEqualTo(run.path("stdout").asText());
        assertThat(console.err()).isEqualTo(run.path("stderr").asText());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "-s required; tls must be one of on, off, req",
                "-p 0; host port must be in range 1-65535",
                "-S x=1; Unknown option 'x'",
                "-S listen_backlog=0; Invalid value '0' for option 'listen_backlog'"
            })
    void aWrongOptionIsNamed(String options, String complaint) {
        assertThat(Main.execute(("qnetd " + options).split(" "))).isEqualTo(1);
        assertThat(console.err()).isEqualTo("corosync-qnetd: " + complaint + '\n');
    }

    @Test
    void theDeviceOfAnOperatorsFileIsSimulated(@TempDir Path work) throws IOException {
        Path conf = Files.writeString(
                work.resolve("corosync.conf"),
                SimulatedClusterBuilder.ofNodes(2)
                        .quorum("device {\nmodel: net\nvotes: 1\nnet {\nhost: witness\n}\n}")
                        .corosyncConf());
        Path script = Files.writeString(
                work.resolve("script"),
                "at 40s kill 1\nat 55s check together 2\nat 55s check quorate 2\nat 60s qnetd 1 killed\nat 61s check not quorate 2\n");
        assertThat(Main.execute("simulate", "--config", conf.toString(), "--scenario", script.toString()))
                .isZero();
        assertThat(console.out()).contains("device: Withdrawing the vote");
        assertThat(console.err()).isEmpty();
    }
}
