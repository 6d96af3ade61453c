package org.quorate.diagnosis.fact;

/**
 * A firewall rule or policy that may drop cluster traffic.
 *
 * @param family the nftables family, such as {@code inet}; {@link #IPTABLES} for a rule of iptables-legacy
 * @param outgoing whether the chain filters outgoing packets
 * @param handle the nftables handle; 0 for a policy or an iptables rule
 * @param text the rule as the firewall's own tool prints it
 * @param node the other end of the link that the rule may affect
 */
public record SuspectFirewallRule(
        String family, String table, String chain, boolean outgoing, long handle, String text, long node, int link) {
    public static final String IPTABLES = "iptables-legacy";
}
