package org.quorate.agent.alerts.linux;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.quorate.ha.store.Members;
import org.quorate.host.PeerClient;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;

/**
 * The nodes of the cluster.
 *
 * @param cluster the name of the cluster, or of the machine if it is in none
 * @param addresses by node name, including this node
 */
record AlertPeers(String cluster, Map<String, List<String>> addresses) {
    /**
     * Combines both sources, because either may be broken, and because pve-firewall admits only the addresses of the
     * nodes' names.
     */
    static AlertPeers of(String self, byte[] corosyncConf, Members members) {
        Optional<EditableCorosyncConf> conf = parse(corosyncConf);
        Map<String, List<String>> addresses = new TreeMap<>();
        BiConsumer<String, String> add = (node, address) -> addresses
                .computeIfAbsent(PeerClient.Peer.hostNameOf(node), _ -> new ArrayList<>())
                .add(address);
        add.accept(self, "127.0.0.1");
        for (NodelistEntry node : conf.map(EditableCorosyncConf::nodes).orElse(List.of())) {
            node.addresses().values().forEach(address -> add.accept(node.name(), address));
        }
        members.addresses().forEach(add);
        String fallback = members.cluster() == null ? self : members.cluster().name();
        return new AlertPeers(
                conf.map(file -> file.totem("cluster_name", fallback)).orElse(fallback), addresses);
    }

    private static Optional<EditableCorosyncConf> parse(byte[] content) {
        try {
            return Optional.of(EditableCorosyncConf.parse(StandardPaths.COROSYNC_CONF.toString(), content));
        } catch (OperationException reportedByTheDoctor) {
            return Optional.empty();
        }
    }
}
