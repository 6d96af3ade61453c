package org.quorate.diagnosis.fact;

import java.util.Optional;

/**
 * A rolling operation that is running or paused. Its commands and their output are left out, because they may be secret.
 *
 * @param action {@code restart}, {@code reboot} or {@code run}
 * @param step as in {@code quorate rolling status --json}
 * @param turn the number of the current node, from 1 to {@code turns}
 * @param deadlineMs when the step times out, in ms since the epoch
 */
public record RollingFacts(
        String action, boolean paused, String node, String step, int turn, int turns, String reason, long deadlineMs) {
    /** Returns the operation as a node with quorum sees it. */
    public static Optional<RollingFacts> of(ClusterFacts cluster) {
        return cluster.nodes().stream()
                .map(RespondingNode::facts)
                .filter(NodeFacts::isTreeWritable)
                .flatMap(facts -> Optional.ofNullable(facts.tree()).map(PmxcfsFacts::rolling).stream())
                .findFirst();
    }

    public boolean advancesAt(long nowMs) {
        return !paused && nowMs <= deadlineMs;
    }

    /** Returns words such as "the step 'reboot' of b (2 of 3)". */
    public String position() {
        return "the step '" + step + "' of " + node + " (" + turn + " of " + turns + ')';
    }
}
