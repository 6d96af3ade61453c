package org.quorate.qdevice.device;

import java.util.List;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetNodeListEntry;

/** The membership and quorum state that corosync last reported to the QDevice. */
final class LocalPartitionState {
    ConfiguredNodeList configured;
    RingId ring = RingId.NONE;
    List<Integer> members = List.of();
    boolean isQuorate;
    int expectedVotes;

    /** The states of all nodes, and that of the device under ID 0. */
    List<QnetNodeListEntry> states = List.of();

    /** The number of quorum notifications from corosync. */
    long quorumNotices;

    LocalPartitionState(ConfiguredNodeList configured) {
        this.configured = configured;
    }

    /** Returns the members in the form in which they are sent to qnetd. */
    List<QnetNodeListEntry> membership() {
        return members.stream().map(QnetNodeListEntry::of).toList();
    }

    Set<Integer> everybody() {
        return QnetNodeListEntry.ids(configured.nodes());
    }

    /**
     * Returns whether there can be another partition to which this algorithm gives the vote. If one of four nodes is
     * absent, ffsplit never votes for it, because it is less than half. lms does if the other three lose qnetd.
     */
    boolean isContested(QnetAlgorithmType algorithm) {
        Set<Integer> absent = everybody();
        members.forEach(absent::remove);
        return algorithm == QnetAlgorithmType.FFSPLIT
                ? 2 * absent.size() >= configured.nodes().size()
                : !absent.isEmpty();
    }
}
