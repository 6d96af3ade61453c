package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Provides directories in memory for tests that write a lot and need no durability. */
final class TmpfsDirectories {
    private static final Path MEMORY = Path.of("/dev/shm");

    private TmpfsDirectories() {}

    /** Creates a directory in memory, or below {@code otherwise} if that is not possible. */
    static Path directory(Path otherwise) throws IOException {
        return Files.createTempDirectory(Files.isWritable(MEMORY) ? MEMORY : otherwise, "quorate-test");
    }

    static void remove(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(each);
            }
        }
    }
}
