package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountTest {
    @Test
    void anyPathIsDecoded(@TempDir Path process) throws IOException {
        Files.writeString(
                process.resolve("mountinfo"),
                "20 1 8:1 / / rw - ext4 /dev/sda1 rw\n21 20 0:5 /x /é\\040-\\040\\134\r ro shared:1 master:2 - tmpfs  rw,size=1k\n");
        assertThat(Mount.containing("/é - \\\r/file", Mount.seenBy(process)))
                .contains(new Mount("21", "0:5", "/x", "/é - \\\r", "tmpfs", "", true, true));
    }

    @Test
    void aLineThatIsNotUnderstoodIsNotSkipped(@TempDir Path process) throws IOException {
        Files.writeString(process.resolve("mountinfo"), "20 1 8:1\n");
        assertThatIOException().isThrownBy(() -> Mount.seenBy(process)).withMessageContaining("20 1 8:1");
    }
}
