package org.quorate.pmxcfs.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.quorate.clusterfs.tree.Checksum;

/** Reads the recordings of Proxmox's pmxcfs, which this module shares with the tests of {@code clusterfs}. */
final class RecordedDatabases {
    private RecordedDatabases() {}

    static byte[] bytes(String name) throws IOException {
        try (InputStream in = RecordedDatabases.class.getResourceAsStream("/org/quorate/clusterfs/" + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        }
    }

    static JsonNode json(String name) throws IOException {
        return new ObjectMapper().readTree(bytes(name));
    }

    /** Returns the checksum of a recorded tree. */
    static Checksum checksum(String name) throws IOException {
        return Checksum.ofHex(json(name).get("state_checksum").asText());
    }
}
