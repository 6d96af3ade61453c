package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootIdTest {
    @Test
    void theKernelsIdIsReadWhole() throws IOException {
        assertThat(BootId.read()).matches("[0-9a-f-]{36}");
    }

    @Test
    void aMaskedFileIsNoId(@TempDir Path proc) throws IOException {
        Files.createFile(
                Files.createDirectories(proc.resolve("sys/kernel/random")).resolve("boot_id"));
        assertThatIOException().isThrownBy(() -> BootId.read(proc)).withMessageEndingWith("boot_id is empty");
    }
}
