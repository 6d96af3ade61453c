package org.quorate.clusterfs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Loads the test vectors recorded from pmxcfs, which are resources of this package. */
public final class PmxcfsTestVectors {
    private static final ObjectMapper JSON = new ObjectMapper();

    private PmxcfsTestVectors() {}

    public static byte[] bytes(String name) {
        try (InputStream in = PmxcfsTestVectors.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalArgumentException("no test resource " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(String name) {
        return new String(bytes(name), StandardCharsets.UTF_8);
    }

    public static JsonNode json(String name) {
        return parse(text(name));
    }

    /** Parses a resource with one JSON document per line. */
    public static List<JsonNode> lines(String name) {
        return text(name).lines().map(PmxcfsTestVectors::parse).toList();
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
