package org.quorate.cli.localcluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads the lines that the nodes of a local cluster append to their file of HA events. */
public final class HaEventTail {
    private final Path file;
    private long position;

    /** Begins after the events that exist now. */
    public HaEventTail(LocalClusterDirectory directory) {
        file = directory.nodes().getFirst().ha().events();
        position = file.toFile().length();
    }

    /** Returns the complete lines that were added since the last call. A cluster without HA has none. */
    public List<String> next() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] added = in.skip(position) == position ? in.readAllBytes() : new byte[0];
            int end = added.length;
            while (end > 0 && added[end - 1] != '\n') {
                end--;
            }
            position += end;
            return new String(added, 0, end, UTF_8).lines().toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
