package org.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.wire.Endian;
import org.quorate.engine.recording.Recording;

/** Tests {@code quorate replay} on recordings of every layout. Each lies in a folder named after the commit that wrote it. */
final class StoredRecordingsTest {
    private static final Path STORED = Path.of("src/test/resources/org/quorate/cli");

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    @ParameterizedTest(name = "layout {0}: {1}")
    @CsvSource({
        "2, 1f2e2ac/node.rec, #1459",
        "3, e3458d7/lingering-token.rec, A new membership",
        "3, e3458d7/icmp-eviction.rec, node 3 is gone: its machine refuses packets",
        "4, dea5c75d/late-link-down.rec, QuorumChanged",
        "5, 99ffead0/dropped-joins.rec, QuorumChanged",
        "6, a8f54a5c/unanswered-pings.rec, QuorumChanged",
        "7, cc0ed44c/second-commit.rec, QuorumChanged",
        "8, 318791b3/two-writers.rec, QuorumChanged",
        "9, 2fd675ec/reload.rec, reload",
        "9, 5ef074ef/writes-and-crash.rec, Members left: 3",
        "A, edc0d495/multicast-acks.rec, QuorumChanged",
        "B, 9ccd5b73/writes-and-crash.rec, QuorumChanged",
        "2.12, 2c45e39f/writes-and-crash.rec, Members left: 3",
        "2.13, 957c6695/replayed-packets.rec, Members joined: 3 left: 3",
        "2.14, a936d772/tie-breaker.rec, Members left: 1",
        "2.15, e610bb74/extra-information.rec, discarded unknown message 4 for service 5"
    })
    void anEarlierLayoutShowsAllItsInputs(String layout, String name, String event) throws Exception {
        Path file = STORED.resolve(name);
        assertThat(file).content(ISO_8859_1).startsWith("quorate recording " + layout + "\n");

        assertThat(Main.execute("replay", file.toString(), "--step")).isEqualTo(100);

        assertThat(console.out()
                        .lines()
                        .filter(line -> line.matches("#\\d+ .*"))
                        .count())
                .isEqualTo(Recording.read(Files.readAllBytes(file)).inputs());
        assertThat(console.out()).contains(event, "(layout " + layout + "), and this one may decide differently");
        assertThat(console.err()).isEmpty();
    }

    /**
     * This run touches nothing in which the behaviors since its own differ. If the test fails, the ring's behavior has changed, and needs a
     * new number and a recording of its own.
     */
    @Test
    void theCurrentLayoutReplaysBitForBit(@TempDir Path directory) throws IOException {
        assertThat(Main.execute("replay", withLayout("2.16", directory).toString(), "--step"))
                .isZero();
        assertThat(console.out()).contains("Members left: 3", "identical outputs: all");
    }

    private static Path withLayout(String layout, Path directory) throws IOException {
        String file = Files.readString(STORED.resolve("2c45e39f/writes-and-crash.rec"), ISO_8859_1);
        return Files.writeString(directory.resolve("other.rec"), file.replaceFirst("2\\.12", layout), ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource({"2.16, 0, identical", "2.12, 100, not_run"})
    void aCopyWithoutPayloadsKeepsItsLayout(String layout, int status, String outcome, @TempDir Path directory)
            throws IOException {
        String copy = directory.resolve("copy.rec").toString();
        assertThat(Main.execute("replay", withLayout(layout, directory).toString(), "--without-payloads", copy))
                .isEqualTo(status);
        console.clear();

        assertThat(Main.execute("replay", copy, "--json")).isEqualTo(status);
        JsonNode summary = new ObjectMapper().readTree(console.out());
        assertThat(summary.required("outcome").asText()).isEqualTo(outcome);
        assertThat(summary.required("has_payloads").asBoolean()).isFalse();
        assertThat(summary.fieldNames()).toIterable().contains("datagrams_sent", "client_outputs");
    }

    @Test
    void aLaterBehaviorInAKnownFormatIsShown(@TempDir Path directory) throws IOException {
        Path file = withLayout("2.120", directory);

        assertThat(Main.execute("replay", file.toString(), "--step")).isEqualTo(100);
        assertThat(console.out())
                .contains("notice: A new membership", "another version wrote this recording (layout 2.120)");
    }

    /** Layout 1 is layout 2 without the first byte of the first block, which says whether the file has payloads. */
    @Test
    void theFirstLayoutIsStillRead(@TempDir Path directory) throws IOException {
        byte[] file = Files.readAllBytes(STORED.resolve("1f2e2ac/node.rec"));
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
                        Files.write(directory.resolve("first.rec"), first).toString(),
                        "--step"))
                .isEqualTo(100);
        assertThat(console.out()).contains("#1459 ").doesNotContain("replaced with zeros");
    }
}
