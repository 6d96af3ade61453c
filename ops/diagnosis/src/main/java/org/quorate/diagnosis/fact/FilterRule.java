package org.quorate.diagnosis.fact;

/**
 * A rule or policy of the packet filter that may stop the ring's packets.
 *
 * @param family of nftables, such as {@code inet}; {@link #IPTABLES} for a rule of iptables-legacy
 * @param outgoing whether the chain sees what leaves
 * @param handle of nftables; 0 for a policy, or with iptables
 * @param text as the filter's own tool prints it
 * @param node the other end of the link that it may hit
 */
public record FilterRule(
        String family, String table, String chain, boolean outgoing, long handle, String text, long node, int link) {
    public static final String IPTABLES = "iptables-legacy";
}
