package org.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static void assertOnlyIn(List<String> texts, String... classes) {
        assertThat(SOURCES.entrySet().stream()
                        .filter(source -> texts.stream().anyMatch(source.getValue()::contains))
                        .map(source ->
                                String.valueOf(source.getKey().getFileName()).replace(".java", "")))
                .as("the classes that contain one of %s; others should use %s", texts, classes[0])
                .containsExactlyInAnyOrder(classes);
    }

    @Test
    void configuredVotes() {
        assertOnlyIn(
                List.of("quorum_votes\"", "Keys.QUORUM_VOTES"),
                "VotingConfig",
                "NodelistConfigKeys",
                // Votequorum is the reference with which VotingConfigAgreementTest compares.
                "QuorumConfigurationReader",
                // The simulation's invariants count for themselves.
                "SimulatedNode",
                // These only write the key, or name it in an error.
                "EditableCorosyncConf",
                "QuorumDeviceConfigChecks");
    }

    @Test
    void votequorumsFlags() {
        assertOnlyIn(
                List.of("LAST_MAN_STANDING(8", "LAST_MAN_STANDING = 8", "TWO_NODE(1", "TWO_NODE = 1"),
                "VotequorumFlag");
    }

    @Test
    void theMountTable() {
        assertOnlyIn(List.of("mountinfo\""), "Mount");
    }

    @Test
    void theKindsOfStorage() {
        // In MigrationCheck, virtiofs is a key of a VM's file.
        assertOnlyIn(List.of("virtiofs|", "virtiofs\"", "lustre|", "lustre\""), "NodeStorage", "MigrationCheck");
    }

    @Test
    void theMembersFile() {
        // GeneratedFile is the writer.
        assertOnlyIn(
                List.of("\".members\"", "pve/.members\"", "(\"nodename\")", "path(\"nodelist\")", "get(\"nodelist\")"),
                "Members",
                "GeneratedFile");
    }

    @Test
    void theControlSocketOfPmxcfs() {
        // The other two are servers.
        assertOnlyIn(List.of("FsControlFrame.read("), "FsControlClient", "ControlServer", "PvecmStatusTraining");
    }

    @Test
    void theHostKeyOptionsOfSsh() {
        assertOnlyIn(
                List.of("-oBatchMode", "-oStrictHostKey", "-oHostKeyAlias", "-oUserKnown", "-oGlobalKnown"),
                "SshCommand");
    }

    @Test
    void theContainerRuntimes() {
        assertOnlyIn(
                List.of("docker|", "|docker", "podman|", "|podman", "containerd-shim", "libpod"), "ContainerRuntime");
    }

    @Test
    void theMountOfTheClusterFileSystem() {
        assertOnlyIn(
                List.of("implements ClusterFileSystem"),
                "PveMount",
                // These never touch a mount themselves.
                "ForecastEnvironment",
                "ControlSocketFileSystem",
                "DryRunFileSystem",
                "ScaledLockExpiry",
                "SimulatedMount");
    }
}
