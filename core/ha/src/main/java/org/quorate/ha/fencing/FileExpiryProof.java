package org.quorate.ha.fencing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.status.NodeObservation;

/**
 * Proves the end of a lease from what the LRMs have written, for when heartbeats do not get through or the votes have changed. A write of
 * manager_status takes the place of a heartbeat's request, and each lrm_status that names it or a later version is a reply. All times are on the
 * clock of the master's guard.
 */
final class FileExpiryProof {
    /** An LRM answers within 10 s, and a master in a hurry writes every second. */
    private static final int REMEMBERED_WRITES = 32;

    private record Write(StatusVersion version, long beganAt) {}

    private final Deque<Write> writes = new ArrayDeque<>();

    void noteWriting(StatusVersion version, long now) {
        writes.add(new Write(version, now));
        if (writes.size() > REMEMBERED_WRITES) {
            writes.remove();
        }
    }

    /**
     * Returns whether a majority had no lease granted to the node at one moment after this time.
     *
     * @param roster has the votes by which the node counts its lease
     * @param now a time after the observations were read
     */
    boolean proveExpiry(int node, Roster roster, Map<Integer, NodeObservation> byVoter, long after, long now) {
        for (Write write : writes) {
            Map<Integer, NodeObservation> replies = new HashMap<>(byVoter);
            // A report that does not name this write may be older than it. Its guard may have granted a lease since.
            replies.values()
                    .removeIf(observation ->
                            observation.newest().term() != write.version().term()
                                    || observation.newest().isOlderThan(write.version()));
            // Each reported expiry must reach back to the write. Otherwise A may have granted the lease while B had
            // none, and then B while A had none, and the node has never been without one.
            if (write.beganAt() > after && showExpiry(node, roster, replies, now - write.beganAt() + 1)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a majority had granted the node no lease for this long, by the reader's clock. */
    static boolean showExpiry(int node, Roster roster, Map<Integer, NodeObservation> byVoter, long millis) {
        List<Integer> voters = byVoter.entrySet().stream()
                .filter(each -> each.getValue().expired().getOrDefault(node, 0L) >= LeaseTimes.withDrift(millis))
                .map(Map.Entry::getKey)
                .toList();
        return !voters.isEmpty() && roster.isMajority(voters);
    }
}
