package org.quorate.qdevice.device;

import java.util.List;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.NodeInfo;

/** What the engine has told a device last. */
final class Partition {
    ConfiguredNodes configured;
    RingId ring = RingId.NONE;
    List<Integer> members = List.of();
    boolean isQuorate;
    int expectedVotes;

    /** The states of all nodes, and as id 0 that of the device. */
    List<NodeInfo> states = List.of();

    /** How often the engine has told of quorum. */
    long quorumNotices;

    Partition(ConfiguredNodes configured) {
        this.configured = configured;
    }

    /** As a server is told them. */
    List<NodeInfo> membership() {
        return members.stream().map(NodeInfo::of).toList();
    }

    Set<Integer> everybody() {
        return NodeInfo.ids(configured.nodes());
    }

    /** Whether there can be another partition to which this algorithm gives the vote. */
    boolean isContested(Algorithm algorithm) {
        Set<Integer> absent = everybody();
        members.forEach(absent::remove);
        return algorithm == Algorithm.FFSPLIT
                ? 2 * absent.size() >= configured.nodes().size()
                : !absent.isEmpty();
    }
}
