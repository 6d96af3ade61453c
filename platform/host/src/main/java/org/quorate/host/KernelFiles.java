package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads /proc and /sys, whose entries can vanish at any time. */
public final class KernelFiles {
    private KernelFiles() {}

    /**
     * Returns the stripped content of a file, which is empty if there is none, or if it vanishes while it is read.
     *
     * @throws IOException if the file exists and cannot be read
     */
    public static String attribute(Path file) throws IOException {
        // Files.readString would read the first byte separately, and the text may change between two reads.
        try (InputStream content = Files.newInputStream(file)) {
            return new String(content.readNBytes(Integer.MAX_VALUE), ISO_8859_1).strip();
        } catch (IOException e) {
            if (Files.isRegularFile(file)) {
                throw e;
            }
            return "";
        }
    }

    /** Returns the sorted entries of a directory. One that does not exist has none. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory, e);
        }
    }
}
