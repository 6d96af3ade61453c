package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.IdentityFacts;

class StateFileProbeTest {
    @Test
    void aSecretIsExposedOnlyInADirectoryThatOthersCanEnter(@TempDir Path directory) throws IOException {
        Path key = Files.createFile(directory.resolve("authkey"));
        int owner = (int) Files.getAttribute(key, "unix:uid");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        assertThat(StateFileProbe.examine(key, true, owner)).isEmpty();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(StateFileProbe.examine(key, true, owner + 1))
                .extracting(IdentityFacts.FileFault::kind)
                .containsExactly(IdentityFacts.Kind.READABLE_BY_OTHERS, IdentityFacts.Kind.FOREIGN_OWNER);
    }

    @Test
    void onlyAnImpossibleRingIdIsDamaged(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("ringid_1");
        assertThat(StateFileProbe.ringId(Files.write(file, new byte[] {-1, 2, 0, 0, 0, 0, 0, 0})))
                .isEmpty();
        assertThat(StateFileProbe.ringId(Files.write(file, new byte[] {-1}))).isEmpty();
        assertThat(StateFileProbe.ringId(Files.write(file, new byte[] {-1, -1, -1, -1, -1, -1, -1, -1})))
                .hasSize(1);
    }
}
