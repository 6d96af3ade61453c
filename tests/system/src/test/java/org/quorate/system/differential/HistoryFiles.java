package org.quorate.system.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.quorate.system.differential.checker.ClientHistory;
import org.quorate.system.differential.checker.RunHistory;

/** Saves histories for inspection, in one file per client. */
final class HistoryFiles {
    private HistoryFiles() {}

    /** Writes the histories to a directory below target/interop, replacing those of an earlier run. */
    static void save(RunHistory run, String directory) throws IOException {
        Path place = Files.createDirectories(Path.of("target", "interop").resolve(directory));
        try (Stream<Path> earlier = Files.list(place)) {
            for (Path file : earlier.toList()) {
                Files.delete(file);
            }
        }
        for (ClientHistory client : run.clients()) {
            Files.writeString(place.resolve(client.name() + ".history"), client.text());
        }
    }
}
