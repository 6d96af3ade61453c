package org.quorate.pmxcfs.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.client.ClusterMap;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.host.DefaultPaths;

/** Reads the cluster's name, nodes and timeouts from corosync's cmap (spec 60 §8.2). */
final class CmapClusterInfoReader {
    private static final String NODES = "nodelist.node.";
    private static final int DEFAULT_VOTES = 1;

    private CmapClusterInfoReader() {}

    static ClusterInformation read(ClusterMap map) {
        Map<Integer, Map<String, CmapValue>> byPosition = new TreeMap<>();
        map.entries(NODES).forEach((key, value) -> {
            String[] parts = key.substring(NODES.length()).split("\\.", 2);
            if (parts.length == 2 && parts[0].matches("[0-9]{1,6}")) {
                byPosition
                        .computeIfAbsent(Integer.parseInt(parts[0]), position -> new HashMap<>())
                        .put(parts[1], value);
            }
        });
        List<ClusterInformation.Node> nodes = new ArrayList<>();
        byPosition.values().forEach(fields -> {
            ClusterInformation.Node node = node(fields);
            if (node != null) {
                nodes.add(node);
            }
        });
        return new ClusterInformation(
                map.get("totem.cluster_name").map(CmapValue::asString).orElse(""),
                map.get("totem.config_version").map(CmapValue::asLong).orElse(0L),
                nodes);
    }

    static RingTimeouts ringTimeouts(ClusterMap map) {
        return new RingTimeouts(number(map, RingTimeouts.TOKEN_KEY, 0), number(map, RingTimeouts.CONSENSUS_KEY, 0));
    }

    static QdeviceTimeouts deviceTimeouts(ClusterMap map) {
        return new QdeviceTimeouts(
                number(map, "quorum.device.timeout", QdeviceTimeouts.DEFAULT.timeout()),
                number(map, "quorum.device.sync_timeout", QdeviceTimeouts.DEFAULT.syncTimeout()));
    }

    private static long number(ClusterMap map, String key, long otherwise) {
        return map.get(key)
                .filter(value -> value.type().isInteger())
                .map(CmapValue::asLong)
                .orElse(otherwise);
    }

    /** Returns the ring's authkey, or an empty array if there is none or this process may not read it. */
    static byte[] key(ClusterMap map) {
        String file = map.get("totem.keyfile").map(CmapValue::asString).orElse(DefaultPaths.AUTHKEY);
        try {
            return Files.readAllBytes(Path.of(file));
        } catch (IOException | InvalidPathException unknown) {
            return new byte[0];
        }
    }

    /** Returns the node, or null if it lacks a name or an ID. */
    private static ClusterInformation.@Nullable Node node(Map<String, CmapValue> fields) {
        CmapValue id = fields.get("nodeid");
        CmapValue name = fields.getOrDefault("name", fields.get("ring0_addr"));
        if (id == null || name == null || id.asLong() == 0) {
            return null;
        }
        CmapValue votes = fields.get("quorum_votes");
        return new ClusterInformation.Node(
                name.asString(), (int) id.asLong(), votes == null ? DEFAULT_VOTES : (int) votes.asLong());
    }
}
