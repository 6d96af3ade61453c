package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RuntimeImageIndexTest {
    private static final Path IMAGE = Path.of(System.getProperty("java.home"), "lib/modules");

    @Test
    void theBlocksOfAModuleHoldItsClassesAndLittleElse() throws IOException {
        StringBuilder selected = new StringBuilder();
        try (RandomAccessFile file = new RandomAccessFile(IMAGE.toFile(), "r")) {
            byte[] block = new byte[RuntimeImageIndex.BLOCK_BYTES];
            for (int number : RuntimeImageIndex.blocksOf(IMAGE, Set.of("java.sql")).stream()
                    .toArray()) {
                file.seek((long) number * block.length);
                selected.append(new String(block, 0, file.read(block), ISO_8859_1));
            }
        }
        String wanted = Files.readString(Path.of(URI.create("jrt:/java.sql/java/sql/Date.class")), ISO_8859_1);
        assertThat(selected.indexOf(wanted)).isPositive();
        assertThat((long) selected.length()).isLessThan(Files.size(IMAGE) / 10);
    }

    @Test
    void anotherFormatIsRefused(@TempDir Path directory) throws IOException {
        Path other = Files.write(directory.resolve("modules"), new byte[100]);
        assertThatThrownBy(() -> RuntimeImageIndex.blocksOf(other, Set.of())).hasMessageContaining("unknown format");
    }
}
