package org.quorate.diagnosis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.fact.ClusterFacts;

/** The facts that real machines have reported, during the drills and while they were healthy. */
final class Recordings {
    private static final Path DIRECTORY = Path.of("src/test/resources/drills");

    /** The facts, by the path of their archive. */
    static final Map<String, ClusterFacts> ALL = read();

    private Recordings() {}

    private static Map<String, ClusterFacts> read() {
        Map<String, ClusterFacts> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(DIRECTORY)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.put(
                        DIRECTORY.relativize(file).toString(),
                        ReportArchiveReader.read(file).facts());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }
}
