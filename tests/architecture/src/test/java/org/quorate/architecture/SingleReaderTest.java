package org.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Keeps each fact with one reader, because two readers come to disagree on odd input. A reader is recognized by the names that it has to
 * spell out, which ArchUnit cannot see. Tests are exempt, so that their arithmetic stays independent.
 */
class SingleReaderTest {
    private static final Map<Path, String> SOURCES = new HashMap<>();

    @BeforeAll
    static void readTheProduct() throws IOException {
        for (Path file : RepositoryFiles.all()) {
            if (RepositoryFiles.ROOT.relativize(file).toString().matches("(?!tests/).*/src/main/.*\\.java")) {
                SOURCES.put(file, Files.readString(file));
            }
        }
    }

    private static void assertOnlyIn(String regex, String... classes) {
        Pattern pattern = Pattern.compile(regex);
        assertThat(SOURCES.entrySet().stream()
                        .filter(source -> pattern.matcher(source.getValue()).find())
                        .map(source ->
                                String.valueOf(source.getKey().getFileName()).replace(".java", "")))
                .as("the classes that contain %s; others should use %s", regex, classes[0])
                .containsExactlyInAnyOrder(classes);
    }

    @Test
    void configuredVotes() {
        assertOnlyIn(
                "(?<!(set|remove)\\(\")quorum_votes\"|\\bQUORUM_VOTES\\b",
                "VotingConfig",
                "NodelistConfigKeys",
                // Votequorum is the reference with which VotingConfigAgreementTest compares.
                "QuorumConfigurationReader",
                // The simulation's invariants count for themselves.
                "SimulatedNode",
                // This class only names the key in an error.
                "QuorumDeviceConfigChecks");
    }

    @Test
    void votequorumsFlags() {
        assertOnlyIn("(TWO_NODE|LAST_MAN_STANDING|AUTO_TIE_BREAKER)(\\(| = )\\d", "VotequorumFlag");
    }

    @Test
    void theMountTable() {
        assertOnlyIn("mountinfo\"", "Mount");
    }

    @Test
    void theKindsOfStorage() {
        assertOnlyIn("[\"|](virtiofs|lustre|9p)[\"|]", "NodeStorage");
    }

    @Test
    void theMembersFile() {
        // GeneratedFile is the writer.
        assertOnlyIn(
                "\"(/etc/pve/)?\\.members\"|\\.(path|get|has|at)\\(\"/?(nodelist|nodename)\\b",
                "Members",
                "GeneratedFile");
    }

    @Test
    void theMountOfTheClusterFileSystem() {
        assertOnlyIn(
                "implements [^{;]*\\bClusterFileSystem\\b",
                "PveMount",
                // These never touch a mount themselves.
                "ForecastEnvironment",
                "ControlSocketFileSystem",
                "DryRunFileSystem",
                "ScaledLockExpiry",
                "SimulatedMount");
    }
}
