package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Injects network faults into a cluster. */
public final class NetworkFaultInjector {
    private static final int KNET_PORT = 5405;

    private final BridgedTestNetwork network;
    private final Cluster cluster;

    NetworkFaultInjector(BridgedTestNetwork network, Cluster cluster) {
        this.network = network;
        this.cluster = cluster;
    }

    /** Makes every node drop this percentage of its incoming datagrams. */
    public void losePercent(int percent) {
        for (ClusterNode node : cluster.nodes()) {
            node.namespace()
                    .filterInput(
                            percent == 0
                                    ? List.of()
                                    : List.of("meta l4proto udp numgen random mod 100 < " + percent + " drop"));
        }
    }

    /** Partitions the network, so that nodes in different groups cannot reach each other on any link. */
    public void partition(List<List<Integer>> groups) {
        for (List<Integer> group : groups) {
            for (int id : group) {
                List<String> rules = new ArrayList<>();
                for (ClusterNode other : cluster.nodes()) {
                    if (!group.contains(other.id())) {
                        for (int link = 0; link < node(id).links(); link++) {
                            rules.add("ip saddr " + TestNetworkNamespace.address(other.id(), link) + " drop");
                        }
                    }
                }
                node(id).filterInput(rules);
            }
        }
    }

    /** The one-way path from one node to another over one link. */
    public record LinkPath(int from, int to, int link) {}

    /** Makes each path lose the given fraction of its datagrams, from 0 to 1. Paths that are not listed lose none. */
    public void lose(Map<LinkPath, Double> losses) {
        for (ClusterNode node : cluster.nodes()) {
            List<String> rules = new ArrayList<>();
            losses.forEach((path, share) -> {
                if (path.to() == node.id() && share > 0) {
                    String chance =
                            share < 1 ? "meta l4proto udp numgen random mod 10000 < " + Math.round(share * 10_000) : "";
                    rules.add("ip saddr " + TestNetworkNamespace.address(path.from(), path.link()) + " " + chance
                            + " drop");
                }
            });
            node.namespace().filterInput(rules);
        }
    }

    /** Drops all packets on this link, while the carrier stays up. */
    public void silenceLink(int link) {
        for (ClusterNode node : cluster.nodes()) {
            node.namespace().filterInput(List.of("iifname \"eth" + link + "\" drop"));
        }
    }

    /** Makes a node's firewall answer UDP packets on this link with "port unreachable". */
    public void refuseLink(int id, int link) {
        node(id).filterInput(List.of("iifname \"eth" + link + "\" meta l4proto udp reject"));
    }

    /**
     * Makes the firewalls of these nodes reject UDP for the given time, all at once, and returns when that time is
     * over.
     *
     * @param hooks nftables hooks: with {@code input} the peers get ICMP errors, with {@code output} sending fails
     * @param icmp the error as nftables names it, for example {@code port-unreachable}
     */
    public void reject(List<Integer> ids, List<String> hooks, String icmp, Duration duration) {
        StringBuilder rules = new StringBuilder("add table inet rejects");
        for (String hook : hooks) {
            rules.append("; add chain inet rejects %s { type filter hook %s priority 0; }".formatted(hook, hook));
            rules.append("; add rule inet rejects %s meta l4proto udp reject with icmpx type %s".formatted(hook, icmp));
        }
        String script = "nft \"$0\" && sleep \"$1\" && nft delete table inet rejects";
        String seconds = Double.toString(duration.toMillis() / 1000.0);
        ids.stream()
                .map(id -> node(id).command("sh", "-c", script, rules.toString(), seconds))
                .map(command -> CompletableFuture.supplyAsync(command::output, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /**
     * Makes datagrams travel one by one, as on a wire. Otherwise a batch that a node hands to its kernel stays in one
     * piece up to the receiver, and is lost or arrives as a whole.
     */
    public void separateDatagrams() {
        for (ClusterNode node : cluster.nodes()) {
            for (int link = 0; link < node.namespace().links(); link++) {
                node.namespace()
                        .command("ip", "link", "set", "eth" + link, "gso_max_segs", "1")
                        .output();
            }
        }
    }

    /** Removes all packet loss, partitions and link filters. */
    public void heal() {
        for (ClusterNode node : cluster.nodes()) {
            node.namespace().filterInput(List.of());
        }
    }

    public void unplug(int id, int link) {
        network.unplug(node(id), link);
    }

    public void plug(int id, int link) {
        network.plug(node(id), link);
    }

    /** Deletes a node's interface and creates it again. */
    public void replaceInterface(int id, int link) {
        network.replaceInterface(node(id), link);
    }

    /** Lowers or raises the MTU of a link on every node. */
    public void setMtu(int link, int bytes) {
        for (ClusterNode node : cluster.nodes()) {
            node.namespace().setMtu(link, bytes);
        }
    }

    /** Changes the MTU of a link on one node only. */
    public void setMtu(int id, int link, int bytes) {
        node(id).setMtu(link, bytes);
    }

    /** Sends datagrams to a node's link 0 from the address of another node, and returns how many were sent. */
    public long inject(int from, int to, List<byte[]> datagrams) {
        try {
            Path file = Files.createTempFile("quorate-interop", ".hex");
            try {
                HexFormat hex = HexFormat.of();
                Files.write(file, datagrams.stream().map(hex::formatHex).toList());
                String shell = "exec \"$0\" \"$1\" " + KNET_PORT + " 200 < \"$2\"";
                String program = CProgram.DATAGRAMS.path().toString();
                return Long.parseLong(node(from)
                        .command("sh", "-c", shell, program, node(to).address(0), file.toString())
                        .output()
                        .trim());
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestNetworkNamespace node(int id) {
        return cluster.node(id).namespace();
    }
}
