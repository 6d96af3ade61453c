package org.quorate.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.config.Member;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfDocument.Section;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.host.DefaultPaths;
import org.quorate.engine.Node;

/**
 * A simulated cluster that is defined by an operator's corosync.conf. Every option takes effect, and only the machines
 * are simulated. Each host name gets a made-up address, and an authkey is generated if the file needs one.
 */
public final class ConfFileClusterBuilder {
    private static final int KEY_BYTES = 256;

    private final List<SimulatedHost> hosts;
    private final ClusterConfiguration cluster;

    private ConfFileClusterBuilder(List<SimulatedHost> hosts, ClusterConfiguration cluster) {
        this.hosts = hosts;
        this.cluster = cluster;
    }

    /**
     * Reads the file once for each of its nodes, as each would at startup.
     *
     * @param file the file name, used in error messages
     * @throws InvalidSimulationConfigException if the file cannot be parsed, is not valid or has no nodelist
     */
    public static ConfFileClusterBuilder read(String file, byte[] content) throws InvalidSimulationConfigException {
        ConfDocument document;
        try {
            document = ConfDocument.parse(file, content);
        } catch (ConfSyntaxException refused) {
            throw new InvalidSimulationConfigException(refused.text());
        }
        Section nodeList = document.root().section("nodelist");
        List<Section> nodes = nodeList == null ? List.of() : nodeList.sections("node");
        if (nodes.isEmpty()) {
            throw new InvalidSimulationConfigException(
                    file + " has no nodelist; add one, so that the simulator knows which nodes to simulate");
        }
        Map<String, IpAddress> names = new HashMap<>();
        List<List<IpAddress>> addresses = new ArrayList<>();
        for (Section node : nodes) {
            addresses.add(addresses(node, names));
        }
        Map<String, byte[]> files = Map.of(SimulatedClusterBuilder.PATH, content, keyFile(document.root()), key());
        List<SimulatedHost> all = new ArrayList<>();
        List<ClusterConfiguration> clusters = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            String name = nodes.get(i).value("name");
            String hostName = name == null ? "node" + (i + 1) : name;
            SimulatedHost host = new SimulatedHost(files, hostName, addresses.get(i), names);
            try {
                clusters.add(SimulatedConfigLoader.on(host).configuration().cluster());
            } catch (IllegalArgumentException refused) {
                throw new InvalidSimulationConfigException(
                        file + ", for node " + (i + 1) + " of its nodelist: " + refused.getMessage());
            }
            all.add(host);
        }
        return checked(file, new ConfFileClusterBuilder(all, clusters.getFirst()));
    }

    private static ConfFileClusterBuilder checked(String file, ConfFileClusterBuilder read)
            throws InvalidSimulationConfigException {
        ConfigurationError unsupported = Node.unsupported(read.cluster);
        if (unsupported != null) {
            throw new InvalidSimulationConfigException(file + ": " + unsupported.text());
        }
        return read;
    }

    private static String keyFile(Section root) {
        Section totem = root.section("totem");
        String path = totem == null ? null : totem.value("keyfile");
        return path == null ? DefaultPaths.AUTHKEY : path;
    }

    private static byte[] key() {
        byte[] key = new byte[KEY_BYTES];
        RandomSource.seeded(KEY_BYTES).nextBytes(key, 0, KEY_BYTES);
        return key;
    }

    private static List<IpAddress> addresses(Section node, Map<String, IpAddress> names) {
        List<IpAddress> addresses = new ArrayList<>();
        for (int link = 0; link < LinkParameters.MAX_LINKS; link++) {
            String text = node.value("ring" + link + "_addr");
            if (text == null) {
                continue;
            }
            IpAddress numeric = IpAddress.parse(text);
            if (numeric != null) {
                addresses.add(numeric);
            } else if (!IpAddress.isMalformedNumber(text)) {
                // The simulated name service also answers for the octal, hexadecimal and short forms that libc reads.
                addresses.add(names.computeIfAbsent(
                        text, key -> Objects.requireNonNullElse(IpAddress.parseLikeLibc(key), madeUp(names.size()))));
            }
        }
        return addresses;
    }

    private static IpAddress madeUp(int index) {
        return IpAddress.of("10.66." + index / 250 + "." + (1 + index % 250));
    }

    /** Returns the node ids in the order of the file. */
    public List<Integer> nodeIds() {
        return cluster.members().stream().map(Member::nodeId).toList();
    }

    /** Returns the names of the nodes that have one, by node id. */
    public Map<Integer, String> names() {
        Map<Integer, String> names = new LinkedHashMap<>();
        for (Member member : cluster.members()) {
            @Nullable String name = member.name();
            if (name != null) {
                names.put(member.nodeId(), name);
            }
        }
        return names;
    }

    public int links() {
        return cluster.knet().links().size();
    }

    /**
     * Returns whether the file configures a quorum device. Only the model {@code net} is simulated; a device of another
     * model never votes.
     */
    public boolean hasQuorumDevice() {
        Cmap map = SimulatedConfigLoader.on(hosts.getFirst()).map();
        return map.getString("quorum.device.model") != null
                || map.getInteger("quorum.device.votes", CmapType.U32, 0) != 0;
    }

    /** Builds the cluster. Nothing runs until {@link SimulatedCluster#startAll} is called or a node is started. */
    public SimulatedCluster build(long seed, SimulationObserver observer) {
        return new SimulatedCluster(hosts, 0, seed, observer);
    }
}
