package org.quorate.tools.libqb;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.client.request.CfgRequests;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.LinkStatus;
import org.quorate.ipc.message.NodeStatusResponse;

/**
 * Assembles the configured nodes with their names, addresses and links from the node list and the cfg service (spec 40
 * §14).
 */
final class LibqbNodeReader {
    private static final String ID = "nodeid";
    private static final String KNET = "knet";

    private final CfgRequests<ClusterAccessException> cfg;
    private final CmapRequests<ClusterAccessException> configuration;
    private final SortedMap<String, CmapValue> list;

    /** The cmap key prefix of each node, by node ID. */
    private final SortedMap<Integer, String> prefixes = new TreeMap<>(Integer::compareUnsigned);

    private final int localId;

    LibqbNodeReader(CfgRequests<ClusterAccessException> cfg, CmapRequests<ClusterAccessException> configuration)
            throws ClusterAccessException {
        this.cfg = cfg;
        this.configuration = configuration;
        localId = cfg.localId();
        list = configuration.entries("nodelist.node.");
        list.forEach((key, value) -> {
            if (key.endsWith('.' + ID) && value.type() == CmapType.U32) {
                prefixes.put((int) value.asLong(), key.substring(0, key.length() - ID.length()));
            }
        });
    }

    int localId() {
        return localId;
    }

    /** Returns a node's addresses in link order, or an empty list if the daemon does not know the node. */
    List<String> addresses(int nodeId) throws ClusterAccessException {
        return cfg.addresses(nodeId);
    }

    @Nullable
    String name(int nodeId) {
        return setting(nodeId, "name");
    }

    private @Nullable String setting(int nodeId, String key) {
        String prefix = prefixes.get(nodeId);
        CmapValue value = prefix == null ? null : list.get(prefix + key);
        return value == null ? null : value.text();
    }

    LinkStatus links(CmapRequests<ClusterAccessException> statistics) throws ClusterAccessException {
        String transport = configuration.text("totem.transport", KNET);
        List<String> own = addresses(localId);
        List<LinkStatus.Node> nodes = new ArrayList<>();
        for (int id : prefixes.keySet()) {
            NodeStatusResponse status = cfg.status(id);
            List<LinkStatus.Link> links = new ArrayList<>();
            for (int number = 0; number < status.links().size(); number++) {
                NodeStatusResponse.LinkState state = status.links().get(number);
                // A node has only one link to itself, but it has an address on every link.
                if (state.enabled() || setting(id, "ring" + number + "_addr") != null) {
                    String here = links.size() < own.size() ? own.get(links.size()) : "";
                    links.add(
                            transport.equals(KNET)
                                    ? knetLink(number, state, here, latency(statistics, id, number))
                                    : plainLink(number, state, here));
                }
            }
            nodes.add(new LinkStatus.Node(id, name(id), status.reachable(), status.remote(), status.external(), links));
        }
        return new LinkStatus(localId, transport, nodes);
    }

    private LinkStatus.Link knetLink(int number, NodeStatusResponse.LinkState state, String here, long latency)
            throws ClusterAccessException {
        return new LinkStatus.Link(
                number,
                state.enabled(),
                state.connected(),
                state.dynamicallyConnected(),
                state.mtu(),
                configuration.text("totem.interface." + number + ".knet_transport", "udp"),
                state.source().isEmpty() ? here : state.source(),
                state.destination(),
                latency);
    }

    /**
     * Describes a link of a transport other than knet, for which the daemon reports the peer's address as the source
     * (spec 50 §14).
     */
    private static LinkStatus.Link plainLink(int number, NodeStatusResponse.LinkState state, String here) {
        return new LinkStatus.Link(
                number, state.enabled(), state.connected(), false, state.mtu(), "", here, state.source(), -1);
    }

    private long latency(CmapRequests<ClusterAccessException> statistics, int nodeId, int link)
            throws ClusterAccessException {
        CmapValue average = nodeId == localId
                ? null
                : statistics.get(
                        "stats.knet.node" + Integer.toUnsignedString(nodeId) + ".link" + link + ".latency_ave");
        return average == null || average.asLong() == 0 ? -1 : average.asLong();
    }
}
