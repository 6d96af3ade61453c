package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;

/** The path from this node to another node over one link, with numeric addresses. */
record NetworkPath(long node, int link, IpAddress from, IpAddress to, long port, String adapter, int mtu) {
    private static final int QNETD = -1;

    /** Returns the path of a TCP connection to or from qnetd, which is no link. Its interface is unknown. */
    static NetworkPath ofQnetd(String from, String to, int port) {
        return new NetworkPath(
                0, QNETD, IpAddress.of(from.split("%", -1)[0]), IpAddress.of(to.split("%", -1)[0]), port, "", 0);
    }

    NetworkPath withPort(long other) {
        return new NetworkPath(node, link, from, to, other, adapter, mtu);
    }

    boolean isOfQnetd() {
        return link == QNETD;
    }

    /** Returns the interface without the label that an address can have, as in {@code eth0:1}. */
    String device() {
        return adapter.split(":", -1)[0];
    }

    /** Returns the option of {@code ip} for the path's address family. */
    String family() {
        return to.isV6() ? "-6" : "-4";
    }

    /** Returns the paths whose local address exists on this machine. */
    static List<NetworkPath> all(ConfigFileFacts conf, long localId) throws IOException {
        List<InterfaceAddress> own = NetworkInterfaces.addresses();
        Map<Integer, String> local = conf.settings()
                .node(localId)
                .<Map<Integer, String>>map(CorosyncSettings.ConfiguredNode::addresses)
                .orElse(Map.of());
        List<NetworkPath> ways = new ArrayList<>();
        for (CorosyncSettings.ConfiguredNode node : conf.settings().nodes()) {
            node.addresses().forEach((link, name) -> {
                IpAddress from = IpAddress.parse(conf.resolved().getOrDefault(local.getOrDefault(link, ""), ""));
                IpAddress to = IpAddress.parse(conf.resolved().getOrDefault(name, ""));
                if (node.id() != localId && from != null && to != null && from.isV6() == to.isV6()) {
                    own.stream()
                            .filter(each -> each.address().isSameAddress(from))
                            .findFirst()
                            .ifPresent(each -> ways.add(new NetworkPath(
                                    node.id(),
                                    link,
                                    each.address(),
                                    to.isV6() ? to.withScope(each.address().scopeId()) : to,
                                    conf.settings().port(link),
                                    each.interfaceName(),
                                    each.mtuBytes())));
                }
            });
        }
        return ways;
    }
}
