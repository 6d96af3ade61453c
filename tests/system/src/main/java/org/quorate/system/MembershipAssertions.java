package org.quorate.system;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the memberships that the nodes of a cluster have logged. */
public final class MembershipAssertions {
    private MembershipAssertions() {}

    /** Fails if two nodes give one ring id to different memberships. */
    public static void assertAlike(Cluster cluster) {
        Map<String, LoggedMembership> rings = new HashMap<>();
        for (ClusterNode node : cluster.nodes()) {
            for (LoggedMembership membership : node.log().memberships()) {
                LoggedMembership known = rings.putIfAbsent(membership.ringId(), membership);
                if (known != null && !known.members().equals(membership.members())) {
                    throw new AssertionError("ring " + membership.ringId() + " has members " + known.members()
                            + " and, at " + node + ", " + membership.members() + "\n" + cluster.describe());
                }
            }
        }
    }

    /** Fails if the ring sequence of a node did not grow with each membership, restarts included. */
    public static void assertSequenceGrows(ClusterNode node) {
        List<LoggedMembership> all = node.log().memberships();
        for (int i = 1; i < all.size(); i++) {
            if (Long.compareUnsigned(all.get(i).seq(), all.get(i - 1).seq()) <= 0) {
                throw new AssertionError("the ring sequence of " + node + " went back: " + all);
            }
        }
    }

    /** Returns the memberships that a node logged after the given one. */
    public static List<LoggedMembership> after(ClusterNode node, LoggedMembership start) {
        List<LoggedMembership> later = new ArrayList<>();
        for (LoggedMembership membership : node.log().memberships()) {
            if (membership.isSameRing(start)) {
                later.clear();
            } else {
                later.add(membership);
            }
        }
        return later;
    }
}
