package org.quorate.qdevice.device;

import java.util.List;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.NodeInfo;

/** The membership and quorum state that corosync last reported to the QDevice. */
final class Partition {
    ConfiguredNodes configured;
    RingId ring = RingId.NONE;
    List<Integer> members = List.of();
    boolean isQuorate;
    int expectedVotes;

    /** The states of all nodes, and that of the device under ID 0. */
    List<NodeInfo> states = List.of();

    /** The number of quorum notifications from corosync. */
    long quorumNotices;

    Partition(ConfiguredNodes configured) {
        this.configured = configured;
    }

    /** Returns the members in the form in which they are sent to qnetd. */
    List<NodeInfo> membership() {
        return members.stream().map(NodeInfo::of).toList();
    }

    Set<Integer> everybody() {
        return NodeInfo.ids(configured.nodes());
    }

    /** Returns whether there can be another partition to which this algorithm gives the vote. */
    boolean isContested(Algorithm algorithm) {
        Set<Integer> absent = everybody();
        members.forEach(absent::remove);
        return algorithm == Algorithm.FFSPLIT
                ? 2 * absent.size() >= configured.nodes().size()
                : !absent.isEmpty();
    }
}
