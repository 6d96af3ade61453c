package org.quorate.qdevice.server;

import java.util.List;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.QnetNodeListEntry;

/** The state that a node has reported to qnetd. Each list is empty until it has been received. */
record ReportedNodeState(
        List<QnetNodeListEntry> configured,
        RingId ring,
        List<QnetNodeListEntry> membership,
        HeuristicsResult heuristics,
        Set<Integer> everybody,
        Set<Integer> members) {
    ReportedNodeState(
            List<QnetNodeListEntry> configured,
            RingId ring,
            List<QnetNodeListEntry> membership,
            HeuristicsResult heuristics) {
        this(
                configured,
                ring,
                membership,
                heuristics,
                QnetNodeListEntry.ids(configured),
                QnetNodeListEntry.ids(membership));
    }
}
