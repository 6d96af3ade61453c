package org.quorate.system.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All calls of one round, and the state at its end.
 *
 * @param attempts in any order; they are kept in the order in which they began
 * @param trees the content of all files by path, for each node, after all faults have ended
 */
record FilesHistory(
        List<RecordedFileCall> attempts,
        List<Isolation> isolations,
        List<HealthyPeriod> healthyPeriods,
        SortedMap<Integer, SortedMap<String, String>> trees) {
    /** The content of every register before the first call. All values of registers have this length. */
    static final String INITIAL_VALUE = "initial         ";

    FilesHistory {
        attempts = attempts.stream()
                .sorted(Comparator.comparingLong(RecordedFileCall::beginNanos))
                .toList();
    }

    /**
     * A period in which these nodes were certainly cut off from every quorum.
     *
     * @param fromNanos a time after the fault took effect
     * @param untilNanos a time before its repair began
     */
    record Isolation(Set<Integer> nodes, long fromNanos, long untilNanos) {
        /** A call that is still waiting when the fault ends may rightly succeed, so it is not contained. */
        boolean contains(RecordedFileCall recordedFileCall) {
            return nodes.contains(recordedFileCall.node())
                    && recordedFileCall.beginNanos() >= fromNanos
                    && recordedFileCall.endNanos() <= untilNanos;
        }

        @Override
        public String toString() {
            return "nodes " + nodes + " were cut off from " + RecordedFileCall.time(fromNanos) + " to "
                    + RecordedFileCall.time(untilNanos);
        }
    }

    /** A period in which a node was healthy and kept trying to make changes, while another node was sick. */
    record HealthyPeriod(int node, long fromNanos, long untilNanos) {}

    /** Returns the final tree of the first node. The other nodes must have the same. */
    SortedMap<String, String> tree() {
        return trees.firstEntry().getValue();
    }

    /** Returns the calls of these kinds by their path, each list in the order in which they began. */
    Map<String, List<RecordedFileCall>> byTarget(RecordedFileCall.Kind... kinds) {
        Map<String, List<RecordedFileCall>> all = new TreeMap<>();
        Set<RecordedFileCall.Kind> wanted = Set.of(kinds);
        for (RecordedFileCall recordedFileCall : attempts) {
            if (wanted.contains(recordedFileCall.kind())) {
                all.computeIfAbsent(recordedFileCall.target(), _ -> new ArrayList<>())
                        .add(recordedFileCall);
            }
        }
        return all;
    }
}
