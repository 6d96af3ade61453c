package org.quorate.ha.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code /etc/pve/.members}, which pmxcfs generates.
 *
 * @param localNode the name of the node whose file this is
 * @param cluster null outside a cluster, in local mode, and until pmxcfs has reached corosync
 * @param nodes the configured nodes in the order of the file; empty in the same cases
 */
public record Members(String localNode, @Nullable Cluster cluster, List<Node> nodes) {
    public static final String FILE = ".members";

    /** Stands for a file that is missing or empty. */
    public static final Members NONE = new Members("", null, List.of());

    /**
     * The cluster as a whole.
     *
     * @param version the {@code config_version} of corosync.conf, which has 64 bits and no sign
     */
    public record Cluster(String name, BigInteger version, boolean isQuorate) {}

    /**
     * A configured node.
     *
     * @param id its id in corosync, or 0 if the file has none
     * @param address the address of its name, or null until the node has announced it
     */
    public record Node(
            String name,
            long id,
            boolean isOnline,
            @Nullable String address) {}

    /** This class defers the creation of the mapper until there is something to parse. */
    private static final class Parser {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                .build();
    }

    public Members {
        nodes = List.copyOf(nodes);
    }

    /**
     * Parses the file. Text after the object is ignored, because the file can grow between two system calls of a reader.
     *
     * @throws IOException if the text is not JSON
     */
    public static Members parse(String text) throws IOException {
        JsonNode root;
        try {
            root = Parser.MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IOException(FILE + " is not valid JSON - " + e.getOriginalMessage(), e);
        }
        return new Members(
                root.path("nodename").asText(),
                root.has("cluster") ? clusterOf(root.path("cluster")) : null,
                root.path("nodelist")
                        .propertyStream()
                        .map(entry -> nodeOf(entry.getKey(), entry.getValue()))
                        .toList());
    }

    /** Parses the file for a caller that treats a malformed one like a missing one. */
    public static Members parseOrNone(String text) {
        try {
            return parse(text);
        } catch (IOException malformed) {
            return NONE;
        }
    }

    private static Cluster clusterOf(JsonNode json) {
        return new Cluster(
                json.path("name").asText(),
                json.path("version").bigIntegerValue(),
                json.path("quorate").asInt() == 1);
    }

    private static Node nodeOf(String name, JsonNode json) {
        return new Node(
                name,
                json.path("id").asLong(),
                json.path("online").asInt() != 0,
                json.path("ip").textValue());
    }

    /** Returns whether the local node is in a cluster, and has quorum there. */
    public boolean isInQuorateCluster() {
        return cluster != null && cluster.isQuorate();
    }

    public Optional<Node> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    public Optional<String> addressOf(String name) {
        return node(name).map(Node::address);
    }

    /** Returns a new map of the known addresses by node name. */
    public SortedMap<String, String> addresses() {
        SortedMap<String, String> addresses = new TreeMap<>();
        for (Node node : nodes) {
            if (node.address() != null) {
                addresses.put(node.name(), node.address());
            }
        }
        return addresses;
    }

    /** Returns a new map that tells whether each node is online. Without a node list, it has only the local node. */
    public SortedMap<String, Boolean> presence() {
        SortedMap<String, Boolean> presence = new TreeMap<>();
        nodes.forEach(node -> presence.put(node.name(), node.isOnline()));
        if (nodes.isEmpty()) {
            presence.put(localNode, true);
        }
        return presence;
    }
}
