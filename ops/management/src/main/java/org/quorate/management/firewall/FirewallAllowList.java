package org.quorate.management.firewall;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.base.Subnet;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.config.Transport;

/**
 * The guarded ports, and the sources that may reach each of them. Packets from all other sources are dropped at these
 * ports. Other ports are not affected.
 */
public final class FirewallAllowList {
    private static final Comparator<Subnet> ORDER = Comparator.comparing(
                    (Subnet source) -> source.address().isV6())
            .thenComparing(Subnet::address)
            .thenComparingInt(Subnet::prefixBits);

    private final SortedMap<FirewallPort, SortedSet<Subnet>> sources = new TreeMap<>();

    /** Guards a port, and allows these sources in addition to those that are already allowed. */
    public FirewallAllowList guard(FirewallPort port, Collection<Subnet> allowed) {
        sources.computeIfAbsent(port, _ -> new TreeSet<>(ORDER))
                .addAll(allowed.stream().map(Subnet::masked).toList());
        return this;
    }

    /**
     * Guards the port of each link, and allows the addresses that the nodes have on that link plus the given networks.
     */
    public FirewallAllowList guardRing(ClusterConfiguration cluster, Collection<Subnet> more) {
        for (LinkParameters link : cluster.knet().links()) {
            List<Subnet> allowed = Stream.concat(
                            cluster.members().stream()
                                    .flatMap(member -> member.address(link.link()).stream())
                                    .map(Subnet::of),
                            more.stream())
                    .toList();
            guard(FirewallPort.udp(link.port()), allowed);
            if (cluster.transport() == Transport.UDP && link.port() > 1) {
                // With the udp transport, nodes send from the next lower port.
                guard(FirewallPort.udp(link.port() - 1), allowed);
            }
        }
        return this;
    }

    /** Returns the addresses of all nodes on all links. */
    public static List<Subnet> addressesOf(ClusterConfiguration cluster) {
        return cluster.members().stream()
                .flatMap(member -> member.addresses().stream())
                .flatMap(Optional::stream)
                .map(Subnet::of)
                .toList();
    }

    public List<FirewallPort> ports() {
        return List.copyOf(sources.keySet());
    }

    /** Returns the allowed sources of a port, IPv4 first. The result is empty if the port is not guarded. */
    public List<Subnet> sources(FirewallPort port) {
        return List.copyOf(sources.getOrDefault(port, Collections.emptySortedSet()));
    }

    List<Subnet> sources(FirewallPort port, boolean isV6) {
        return sources(port).stream()
                .filter(source -> source.address().isV6() == isV6)
                .toList();
    }

    /**
     * Returns one sentence for each difference between these rules, which are the loaded ones, and the wanted rules.
     */
    public List<String> differencesTo(FirewallAllowList wanted) {
        List<String> differences = new ArrayList<>();
        for (FirewallPort port : wanted.ports()) {
            if (!sources.containsKey(port)) {
                differences.add(port + " is not guarded");
                continue;
            }
            List<Subnet> mine = sources(port);
            List<Subnet> theirs = wanted.sources(port);
            theirs.stream()
                    .filter(source -> !mine.contains(source))
                    .forEach(source -> differences.add(source.text()
                            + (covers(mine, source) ? " has no rule of its own at " : " is blocked at ")
                            + port));
            mine.stream()
                    .filter(source -> !theirs.contains(source))
                    .forEach(source -> differences.add(
                            source.text() + " is allowed at " + port + ", but is neither a node nor named by --allow"));
        }
        ports().stream()
                .filter(port -> !wanted.sources.containsKey(port))
                .forEach(port ->
                        differences.add(port + " is guarded, but is neither the port of a link nor named by --guard"));
        return differences;
    }

    /** Returns the needed sources that these rules drop, each with its port. */
    public List<String> blocked(FirewallAllowList needed) {
        return needed.ports().stream()
                .filter(ports()::contains)
                .flatMap(port -> needed.sources(port).stream()
                        .filter(source -> !covers(sources(port), source))
                        .map(source -> source.text() + " at " + port))
                .toList();
    }

    private static boolean covers(List<Subnet> networks, Subnet part) {
        return networks.stream()
                .anyMatch(network -> network.prefixBits() <= part.prefixBits() && network.contains(part.address()));
    }
}
