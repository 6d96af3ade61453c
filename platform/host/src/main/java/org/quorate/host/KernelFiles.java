package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads /proc and /sys, whose entries can vanish at any time. */
final class KernelFiles {
    private KernelFiles() {}

    /** Returns the stripped content of a file, which is empty if there is none. */
    static String attribute(Path file) throws IOException {
        return Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1).strip() : "";
    }

    /** Returns the sorted entries of a directory. One that does not exist has none. */
    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory, e);
        }
    }
}
