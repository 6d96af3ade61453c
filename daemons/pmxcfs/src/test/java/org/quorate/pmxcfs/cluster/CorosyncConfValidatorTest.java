package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which texts may be installed as the local {@code corosync.conf}. */
class CorosyncConfValidatorTest {
    private static final CorosyncConfRevision NONE = new CorosyncConfRevision(new byte[0]);

    @TempDir
    private Path directory;

    private CorosyncConfValidator.ValidationResult judge(
            String node, CorosyncConfRevision revision, CorosyncConfRevision present) {
        return new CorosyncConfValidator(directory.resolve("corosync.conf"), node).judge(revision, present);
    }

    private CorosyncConfValidator.ValidationResult judge(CorosyncConfFixture text) {
        return judge("n1", text.candidate(), CorosyncConfFixture.GOOD.candidate());
    }

    private static CorosyncConfRevision text(String text) {
        return new CorosyncConfRevision(text.getBytes(UTF_8));
    }

    @Test
    void whatAnEngineTakesIsTaken() {
        CorosyncConfValidator.ValidationResult validationResult =
                judge(CorosyncConfFixture.GOOD.withVersion(2).with("  token: 5000\n"));
        assertThat(validationResult)
                .isEqualTo(new CorosyncConfValidator.ValidationResult(null, validationResult.remarks(), 37));
        assertThat(validationResult.remarks()).isEmpty();
        assertThat(judge(CorosyncConfFixture.GOOD.withVersion(2)).graceSeconds())
                .as("3 x (3650 + 4380) ms")
                .isEqualTo(24);
        assertThat(judge(CorosyncConfFixture.GOOD.with("  token: 1000\n  token_coefficient: 0\n"))
                        .graceSeconds())
                .as("the timeouts that the ring runs with count, too")
                .isEqualTo(24);
    }

    @Test
    void whatAnEngineRefusesIsRefusedWithItsWords() {
        assertThat(judge(CorosyncConfFixture.GOOD.with("  token: abc\n")).refusal())
                .contains("token", "abc");
        assertThat(judge(CorosyncConfFixture.GOOD.with("  token: 5\n  token_coefficient: 0\n"))
                        .refusal())
                .isEqualTo("parse error in config: The token timeout parameter (5 ms) may not be less than (30 ms).");
        assertThat(judge("n1", text("totem {\n  config_version: 2\n"), CorosyncConfFixture.GOOD.candidate())
                        .refusal())
                .contains(directory.resolve("corosync.conf") + ":2: Missing closing brace");
        assertThat(judge(
                                "n1",
                                text("totem {\n  version: 2\n  config_version: 2\n}\n"),
                                CorosyncConfFixture.GOOD.candidate())
                        .refusal())
                .as("without any node")
                .isNotNull();
        assertThat(judge(CorosyncConfFixture.GOOD.withNodes(CorosyncConfFixture.node(1)
                                + CorosyncConfFixture.node(2)
                                + CorosyncConfFixture.node(2)))
                        .refusal())
                .isEqualTo("Nodeid 2 appears twice in corosync.conf");
    }

    @Test
    void whatIsWrongWithThePresentOneIsNoReason() {
        CorosyncConfRevision old = text("totem {\n  cluster_name: files\n  config_version: 7\n}\n");
        CorosyncConfRevision changed = text("totem {\n  cluster_name: files\n  config_version: 8\n}\n");
        CorosyncConfValidator.ValidationResult validationResult = judge("n1", changed, old);
        assertThat(validationResult.refusal()).isNull();
        assertThat(validationResult.remarks())
                .singleElement()
                .asString()
                .startsWith("accepted despite an error, because the current file has the same error: ");
        assertThat(validationResult.graceSeconds()).isEqualTo(60);
        assertThat(judge("n1", changed, NONE).remarks())
                .singleElement()
                .asString()
                .startsWith("accepted despite an error, because there is no local file: ");
        assertThat(judge("n1", CorosyncConfFixture.GOOD.candidate(), NONE).remarks())
                .isEmpty();
    }

    @Test
    void aNodeThatIsRemovedIsToldAndTheTextJudgedAsAnotherNodeWould() {
        CorosyncConfFixture without = CorosyncConfFixture.GOOD
                .withVersion(2)
                .withNodes(CorosyncConfFixture.node(2) + CorosyncConfFixture.node(3));
        CorosyncConfValidator.ValidationResult removed = judge(without);
        assertThat(removed.refusal()).isNull();
        assertThat(removed.remarks())
                .singleElement()
                .asString()
                .startsWith("this node is no longer listed in it")
                .contains("No valid name found for local host");
        assertThat(judge(without.with("  token: 5\n  token_coefficient: 0\n")).refusal())
                .contains("token timeout");
        CorosyncConfValidator.ValidationResult stranger = judge(
                "elsewhere", CorosyncConfFixture.GOOD.withVersion(2).candidate(), CorosyncConfFixture.GOOD.candidate());
        assertThat(stranger.refusal()).as("a machine that goes by another name").isNull();
        assertThat(stranger.remarks()).isEmpty();
    }

    @Test
    void theKeyHasToBeThere() throws IOException {
        Path key = directory.resolve("authkey");
        String crypto = "  crypto_cipher: aes256\n  crypto_hash: sha256\n  keyfile: " + key + "\n";
        CorosyncConfFixture encrypted = CorosyncConfFixture.GOOD.withVersion(2).with(crypto);
        assertThat(judge(encrypted).refusal()).isEqualTo("Could not open " + key + ": No such file or directory");
        assertThat(judge("n1", encrypted.withVersion(3).candidate(), encrypted.candidate())
                        .refusal())
                .as("whoever reads that key, it is not this machine")
                .isNull();
        Files.write(key, new byte[128]);
        assertThat(judge(encrypted).refusal()).isNull();
        Files.write(key, new byte[127]);
        assertThat(judge(encrypted).refusal()).contains("minimum 1024 bits");
    }

    @Test
    void whatOnlyARestartTakesIsToldAndTaken() {
        CorosyncConfFixture moved = CorosyncConfFixture.GOOD
                .withVersion(2)
                .withNodes(CorosyncConfFixture.node(1)
                        + CorosyncConfFixture.node(2)
                        + CorosyncConfFixture.node(3).replace("10.77.0.3", "10.77.0.4"));
        CorosyncConfValidator.ValidationResult validationResult = judge(moved);
        assertThat(validationResult.refusal()).isNull();
        assertThat(validationResult.remarks())
                .singleElement()
                .asString()
                .startsWith("corosync must be restarted to apply it (");
    }

    @Test
    void nothingIsCreatedByLooking() {
        Path file = directory.resolve("corosync.log");
        Path state = directory.resolve("state");
        CorosyncConfRevision logging =
                text(new String(CorosyncConfFixture.GOOD.bytes(), UTF_8) + "logging {\n  to_logfile: yes\n  logfile: "
                        + file + "\n}\nsystem {\n  state_dir: " + state + "\n}\n");
        assertThat(judge("n1", logging, CorosyncConfFixture.GOOD.candidate()).refusal())
                .isNull();
        assertThat(file).doesNotExist();
        assertThat(state).doesNotExist();
    }
}
