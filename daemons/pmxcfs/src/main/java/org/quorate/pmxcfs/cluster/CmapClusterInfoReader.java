package org.quorate.pmxcfs.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.client.ClusterMap;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.config.VotingConfig;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.host.DefaultPaths;

/** Reads the cluster's name, nodes and timeouts from corosync's cmap (spec 60 §8.2). */
final class CmapClusterInfoReader {
    private CmapClusterInfoReader() {}

    static ClusterInformation read(ClusterMap map) {
        List<ClusterInformation.Node> nodes =
                VotingConfig.ofValues(map.entries(VotingConfig.NODE_PREFIX)).nodes().stream()
                        .filter(node -> node.nameOrAddress().isPresent() && node.id() != 0)
                        .map(node -> new ClusterInformation.Node(
                                node.nameOrAddress().orElseThrow(), node.id(), node.cappedVotes()))
                        .toList();
        return new ClusterInformation(
                map.get("totem.cluster_name").map(CmapValue::asString).orElse(""),
                map.get("totem.config_version").map(CmapValue::asLong).orElse(0L),
                nodes);
    }

    static RingTimeouts ringTimeouts(ClusterMap map) {
        return RingTimeouts.read(key -> number(map, key));
    }

    static QdeviceTimeouts deviceTimeouts(ClusterMap map) {
        return QdeviceTimeouts.read(key -> number(map, key));
    }

    private static Optional<Long> number(ClusterMap map, String key) {
        return map.get(key).filter(value -> value.type().isInteger()).map(CmapValue::asLong);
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
}
