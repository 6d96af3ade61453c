package org.quorate.system;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * The ways in which a node is cut off from other machines. All rules of a node take effect in one nft transaction, so a cut can fall
 * between any two packets. The rules are independent of those of {@link NetworkFaultInjector}.
 */
public enum NetworkCut {
    /** Packets vanish in both directions. */
    DROP,
    /** The node's firewall rejects UDP and TCP in both directions, with ICMP "port unreachable". */
    REJECT,
    /** The node receives everything, but its own packets vanish. */
    CANNOT_SEND,
    /** The node's packets arrive, but it receives nothing. */
    CANNOT_RECEIVE;

    /** Declaring a table first makes its deletion succeed whether or not it existed. */
    private static final String REMOVE =
            "table inet cut; delete table inet cut; table netdev cut; delete table netdev cut;";

    /** The sender would learn of a drop in its own kernel from an error number. A frame for an unknown station is lost silently. */
    private static final String LOSE = "ether daddr set 02:00:00:00:00:00";

    /**
     * Cuts a node off on link 0, in place of any earlier cut. The cut is in effect when this method returns.
     *
     * @param peers node ids, at least one
     * @param fromQnetd whether the node also loses the machine of {@link Cluster#startQnetd()}
     * @throws IllegalStateException if nft refuses the rules; the egress hook needs Linux 5.16
     */
    public void apply(ClusterNode node, Collection<Integer> peers, boolean fromQnetd) {
        String addresses = peers.stream()
                .map(peer -> TestNetworkNamespace.address(peer, 0))
                .collect(Collectors.joining(", ", "{ ", fromQnetd ? ", " + QnetdTestProcess.ADDRESS + " }" : " }"));
        String from = "ip saddr " + addresses;
        String to = "ip daddr " + addresses;
        String deaf = chain("inet", "input", "", from + " drop");
        String mute = chain("netdev", "egress", "device eth0", to + " " + LOSE);
        String reject = " meta l4proto { tcp, udp } reject";
        String rules = switch (this) {
            case DROP -> deaf + mute;
            case REJECT -> chain("inet", "input", "", from + reject) + chain("inet", "output", "", to + reject);
            case CANNOT_SEND -> mute;
            case CANNOT_RECEIVE -> deaf;
        };
        node.namespace().command("nft", REMOVE + rules).output();
    }

    private static String chain(String family, String hook, String device, String rule) {
        return " table %s cut { chain on_%s { type filter hook %s %s priority 0; %s; }; };"
                .formatted(family, hook, hook, device, rule);
    }

    /** Ends the node's cut, if it has one. */
    public static void heal(ClusterNode node) {
        node.namespace().command("nft", REMOVE).output();
    }
}
