package org.quorate.simulation.invariant;

import static org.quorate.config.key.TotemKeys.SEND_JOIN_MS;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;

/**
 * Checks consensus (Totem, section 4.3; spec 20 §4.4). A process that forwards a commit token has agreed to the ring
 * that the token forms: the members are the proc list of its last join minus its failed list. There are two exceptions.
 * A processor that has failed to receive forms a ring by itself without announcing that. If joins are delayed
 * ({@code send_join}), the last join may not have been sent yet.
 */
final class Consensus extends Invariant {
    private final Map<NodeIncarnation, SortedSet<Integer>> told = new HashMap<>();

    @Override
    void onJoinSent(NodeIncarnation process, MembJoin join) {
        if (join.isLeave()) {
            return;
        }
        SortedSet<Integer> members = new TreeSet<>();
        for (int id : join.procList) {
            members.add(id);
        }
        for (int id : join.failedList) {
            members.remove(id);
        }
        told.put(process, members);
    }

    @Override
    void onCommitTokenSent(NodeIncarnation process, CommitToken token) {
        SortedSet<Integer> agreed = told.get(process);
        boolean isAlone = token.addr.length == 1 && token.addr[0] == process.nodeId();
        boolean isDelayed = process.node().node().configuration().totem().get(SEND_JOIN_MS) > 0;
        if (agreed == null || isAlone || isDelayed) {
            return;
        }
        SortedSet<Integer> members = new TreeSet<>();
        for (int id : token.addr) {
            members.add(id);
        }
        if (!members.equals(agreed)) {
            violated(process + " passes the commit token of ring " + token.ringId + " with "
                    + Arrays.toString(token.addr) + ", but its last join proposed " + agreed);
        }
    }

    @Override
    void onGone(NodeIncarnation process) {
        told.remove(process);
    }
}
