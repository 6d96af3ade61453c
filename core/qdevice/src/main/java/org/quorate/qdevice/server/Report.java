package org.quorate.qdevice.server;

import java.util.List;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.NodeInfo;

/** What a node has told of itself. A list is empty until it has come. */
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
