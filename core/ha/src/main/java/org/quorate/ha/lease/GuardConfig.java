package org.quorate.ha.lease;

import java.util.List;

/**
 * What the LRM tells its guard about the cluster. The guard never reads {@code /etc/pve}, which may hang.
 *
 * @param self the node id of this node
 * @param port the UDP port of all guards
 * @param key the secret that authenticates heartbeats
 * @param grantsLeases false while a node has a manager that knows nothing of leases, and could take over without waiting for them
 * @param refused the nodes that get no lease in any case
 */
public record GuardConfig(
        int self,
        Roster roster,
        int failoverSeconds,
        int port,
        String key,
        boolean grantsLeases,
        List<Integer> refused) {
    /** Creates a configuration that treats all nodes alike. */
    public GuardConfig(int self, Roster roster, int failoverSeconds, int port, String key, boolean grantsLeases) {
        this(self, roster, failoverSeconds, port, key, grantsLeases, List.of());
    }

    public GuardConfig withRoster(int otherSelf, Roster other) {
        return new GuardConfig(otherSelf, other, failoverSeconds, port, key, grantsLeases, refused);
    }
    /** Returns whether a lease under the other configuration means the same as under this one. */
    public boolean hasVotesOf(GuardConfig other) {
        return self == other.self && roster.votes().equals(other.roster.votes());
    }

    @Override
    public String toString() {
        return "node " + self + " of " + roster + ", failover time " + failoverSeconds + " s, port " + port;
    }
}
