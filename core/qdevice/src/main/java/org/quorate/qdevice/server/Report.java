package org.quorate.qdevice.server;

import java.util.List;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.NodeInfo;

/** The state that a node has reported to qnetd. Each list is empty until it has been received. */
record Report(
        List<NodeInfo> configured,
        RingId ring,
        List<NodeInfo> membership,
        Heuristics heuristics,
        Set<Integer> everybody,
        Set<Integer> members) {
    Report(List<NodeInfo> configured, RingId ring, List<NodeInfo> membership, Heuristics heuristics) {
        this(configured, ring, membership, heuristics, NodeInfo.ids(configured), NodeInfo.ids(membership));
    }
}
