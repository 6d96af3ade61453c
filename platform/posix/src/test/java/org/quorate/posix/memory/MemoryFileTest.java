package org.quorate.posix.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MemoryFileTest {
    @Test
    void itIsInNoDirectory() throws Exception {
        byte[] content = {1, 0, 2};
        try (MemoryFile file = MemoryFile.of("a name", content)) {
            Path path = file.path();
            assertThat(path).hasBinaryContent(content);
            assertThat(Files.readSymbolicLink(path)).hasToString("/memfd:a name (deleted)");
        }
    }
}
