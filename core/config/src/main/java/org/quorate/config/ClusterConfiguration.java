package org.quorate.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The validated contents of corosync.conf as this node uses them, with all derived values filled in. Services read
 * their own keys, such as {@code quorum.*}, from the configuration map in which the same file was stored.
 *
 * @param clusterName {@code totem.cluster_name}, or {@code null}
 * @param localNodeId the id of this node, which is one of the members
 * @param members all nodes, in file order
 * @param ipDscp the DSCP traffic class of all packets, 0..63; 0 selects the low-delay setting that corosync uses
 */
public record ClusterConfiguration(
        @Nullable String clusterName,
        Transport transport,
        int localNodeId,
        List<Member> members,
        TotemParameters totem,
        KnetParameters knet,
        int ipDscp) {
    public ClusterConfiguration {
        members = List.copyOf(members);
    }

    /** Returns the member entry of this node. */
    public Member localMember() {
        for (Member member : members) {
            if (member.nodeId() == localNodeId) {
                return member;
            }
        }
        throw new IllegalStateException("local node " + Integer.toUnsignedString(localNodeId) + " is not a member");
    }
}
