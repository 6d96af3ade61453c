package org.quorate.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.gather.FactsJson;

/** The files that {@code RecordedDrillsTest} of the module {@code diagnosis} replays: the facts of a cluster, and the command that fixed it. */
final class DrillRecording {
    /** Whether this run rewrites the recordings. */
    static final boolean IS_ON = Boolean.getBoolean("interop.record");

    private static final Path HOME = Path.of("../../ops/diagnosis/src/test/resources/drills");

    private DrillRecording() {}

    /** @param command empty if no command has fixed the cluster */
    static void write(FaultInjectionDrill.Ring ring, String name, JsonNode facts, String command) throws IOException {
        ObjectNode recording = FactsJson.MAPPER.createObjectNode().put("command", command);
        recording.set("facts", facts);
        Files.createDirectories(HOME.resolve(ring.toString()));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file(ring, name)))) {
            FactsJson.MAPPER.writeValue(out, recording);
        }
    }

    static ClusterFacts read(FaultInjectionDrill.Ring ring, String name) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file(ring, name)))) {
            return FactsJson.MAPPER.treeToValue(FactsJson.MAPPER.readTree(in).path("facts"), ClusterFacts.class);
        }
    }

    private static Path file(FaultInjectionDrill.Ring ring, String name) {
        return HOME.resolve(ring.toString(), name + ".json.gz");
    }
}
