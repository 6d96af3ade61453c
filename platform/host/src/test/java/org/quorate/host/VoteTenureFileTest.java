package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.VoteTenure;

class VoteTenureFileTest {
    private static final VoteTenure TENURE = new VoteTenure(-7, Long.MAX_VALUE);

    @Test
    void aMissingOrDamagedFilePromisesNothing(@TempDir Path directory) throws IOException {
        VoteTenureFile file = new VoteTenureFile(directory.resolve("sock"));
        assertThat(file.read()).isEqualTo(VoteTenure.NONE);
        for (String text : List.of("", "7", "7 long")) {
            Files.writeString(directory.resolve("sock.tenure"), text);
            assertThat(file.read()).isEqualTo(VoteTenure.NONE);
        }
    }

    @Test
    void aFailedWriteWithdrawsTheFormerTenure(@TempDir Path directory) throws IOException {
        VoteTenureFile file = new VoteTenureFile(directory.resolve("sock"));
        file.write(TENURE);
        assertThat(file.read()).isEqualTo(TENURE);

        Files.createDirectory(directory.resolve("sock.tenure.new"));
        assertThatIOException().isThrownBy(() -> file.write(new VoteTenure(8, 0)));
        assertThat(file.read()).isEqualTo(VoteTenure.NONE);
    }
}
