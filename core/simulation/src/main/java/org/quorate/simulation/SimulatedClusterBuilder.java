package org.quorate.simulation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.config.host.DefaultPaths;

/**
 * Builds the corosync.conf of a simulated cluster. Node N is named nodeN and has the address 10.(77+link).0.N on each
 * link. The real configuration reader parses the file, so derived values and defaults are those of the product.
 */
public final class SimulatedClusterBuilder {
    static final String PATH = DefaultPaths.COROSYNC_CONF;
    static final int KEY_BYTES = 256;
    /** The seed of the authkey. It is fixed, so that equal configurations give equal runs. */
    private static final long KEY_SEED = 0x51;

    private final int nodes;
    private int links = 1;
    private String crypto = "crypto_cipher: none\n  crypto_hash: none";
    private final List<String> totem = new ArrayList<>();
    private final List<String> quorum = new ArrayList<>();
    private long recordingBytes;
    private final Map<Integer, Integer> votes = new TreeMap<>();
    private final Map<Integer, List<Integer>> nodeLists = new TreeMap<>();

    private SimulatedClusterBuilder(int nodes) {
        this.nodes = nodes;
    }

    /** Returns a builder for nodes 1..n with one link, no crypto, votequorum and default settings. */
    public static SimulatedClusterBuilder ofNodes(int nodes) {
        if (nodes < 1 || nodes > 250) {
            throw new IllegalArgumentException("a simulated cluster has 1..250 nodes, not " + nodes);
        }
        return new SimulatedClusterBuilder(nodes);
    }

    /** Sets the number of redundant links, 1..8. */
    public SimulatedClusterBuilder links(int count) {
        links = count;
        return this;
    }

    /** Sets the cipher and the hash, for example {@code aes256} and {@code sha256}. */
    public SimulatedClusterBuilder crypto(String cipher, String hash) {
        crypto = "crypto_cipher: " + cipher + "\n  crypto_hash: " + hash;
        return this;
    }

    /** Adds a line to the totem section, for example {@code token: 1000}. */
    public SimulatedClusterBuilder totem(String line) {
        totem.add(line);
        return this;
    }

    /** Adds a line to the quorum section, for example {@code two_node: 1}. */
    public SimulatedClusterBuilder quorum(String line) {
        quorum.add(line);
        return this;
    }

    /** Sets the votes of a node, which are 1 by default. */
    public SimulatedClusterBuilder votes(int nodeId, int count) {
        votes.put(nodeId, count);
        return this;
    }

    /**
     * Gives one node a corosync.conf that lists only some nodes, including itself. This models a node that missed a
     * change, or the only node that received one.
     */
    public SimulatedClusterBuilder nodeList(int nodeId, List<Integer> listed) {
        if (!listed.contains(nodeId)) {
            throw new IllegalArgumentException("the nodelist of node " + nodeId + " must include that node");
        }
        nodeLists.put(nodeId, List.copyOf(listed));
        return this;
    }

    /** Attaches a flight recorder of about this many bytes to every node. 0 disables recording. */
    public SimulatedClusterBuilder recording(long bytes) {
        recordingBytes = bytes;
        return this;
    }

    /** Returns the corosync.conf of all nodes that have no nodelist of their own. */
    public String corosyncConf() {
        return corosyncConf(IntStream.rangeClosed(1, nodes).boxed().toList());
    }

    private String corosyncConf(List<Integer> listed) {
        StringBuilder text = new StringBuilder(
                        "totem {\n  version: 2\n  cluster_name: simulated\n  transport: knet\n  ")
                .append(crypto)
                .append('\n');
        totem.forEach(line -> text.append("  ").append(line).append('\n'));
        text.append("}\nquorum {\n  provider: corosync_votequorum\n");
        quorum.forEach(line -> text.append("  ").append(nested(line)).append('\n'));
        text.append("}\nsystem {\n  state_dir: /var/lib/corosync\n}\nnodelist {\n");
        for (int id : listed) {
            text.append("  node {\n    nodeid: ")
                    .append(id)
                    .append("\n    name: node")
                    .append(id)
                    .append('\n');
            for (int link = 0; link < links; link++) {
                text.append("    ring")
                        .append(link)
                        .append("_addr: ")
                        .append(address(id, link))
                        .append('\n');
            }
            if (votes.containsKey(id)) {
                text.append("    quorum_votes: ").append(votes.get(id)).append('\n');
            }
            text.append("  }\n");
        }
        return text.append("}\n").toString();
    }

    /** Builds the cluster. Nothing runs until {@link SimulatedCluster#startAll} is called or a node is started. */
    public SimulatedCluster build(long seed, SimulationObserver observer) {
        return new SimulatedCluster(hosts(), recordingBytes, seed, observer);
    }

    /** Expands a dotted key such as {@code device.votes: 1} into a nested section. */
    private static String nested(String line) {
        String[] parts = line.split("\\.", 2);
        return parts.length == 2 && parts[0].matches("[a-z]+") ? parts[0] + " {\n" + nested(parts[1]) + "\n}" : line;
    }

    private static IpAddress address(int nodeId, int link) {
        return IpAddress.of("10." + (77 + link) + ".0." + nodeId);
    }

    private List<SimulatedHost> hosts() {
        byte[] key = new byte[KEY_BYTES];
        RandomSource.seeded(KEY_SEED).nextBytes(key, 0, KEY_BYTES);
        List<SimulatedHost> all = new ArrayList<>();
        for (int id = 1; id <= nodes; id++) {
            List<IpAddress> own = new ArrayList<>();
            for (int link = 0; link < links; link++) {
                own.add(address(id, link));
            }
            List<Integer> listed = nodeLists.get(id);
            String file = listed == null ? corosyncConf() : corosyncConf(listed);
            Map<String, byte[]> files = Map.of(PATH, file.getBytes(StandardCharsets.UTF_8), DefaultPaths.AUTHKEY, key);
            all.add(new SimulatedHost(files, "node" + id, own, Map.of()));
        }
        return all;
    }
}
