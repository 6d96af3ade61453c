package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.StatusVersion;

class VersionFileTest {
    @Test
    void onlyOneGuardGetsTheVersion(@TempDir Path directory) throws IOException {
        VersionFile file = new VersionFile(directory.resolve("guard-version"));
        file.write(new StatusVersion(1_798_265_044, 17));

        assertThat(file.path()).hasContent("1798265044 17");
        assertThat(file.take()).contains(new StatusVersion(1_798_265_044, 17));
        assertThat(file.take()).isEmpty();
    }

    @Test
    void aFileThatIsCutOffVouchesForNothing(@TempDir Path directory) throws IOException {
        Path path = Files.writeString(directory.resolve("guard-version"), "1798265044 1");

        assertThat(new VersionFile(path).take()).isEmpty();
        assertThat(path).doesNotExist();
    }
}
