package org.quorate.simulation;

/**
 * Checks that virtual time advances, which rules out Zeno runs. An input that immediately triggers its own next input
 * would stop virtual time forever, and would keep a real node's CPU busy forever. This is checked after each event and
 * each input, and a violation ends the run at once.
 */
public final class TimeProgress {
    /**
     * The allowed events for each datagram. All datagrams in flight may arrive at one instant, and the timers that they
     * start may be due at the same instant.
     */
    private static final int EVENTS_PER_DATAGRAM = 4;

    /**
     * The limit of consecutive inputs after which a node still has messages to itself pending. Such a node will never
     * finish.
     */
    private static final int UNFINISHED_INPUTS = 3;

    private TimeProgress() {}

    /** Returns the maximum number of events at one instant in a cluster of this size. */
    public static long bound(int nodes) {
        return (long) EVENTS_PER_DATAGRAM * DatagramBounds.bound(nodes);
    }

    /**
     * Checks the number of events at one instant.
     *
     * @param events the number of events at the current instant of the run
     * @throws InvariantViolation if there are too many
     */
    public static void check(SimulatedCluster cluster, long events) {
        long bound = bound(cluster.nodes().size());
        if (events > bound) {
            throw new InvariantViolation(
                    "TimeProgress",
                    "virtual time has stalled after " + cluster.nowNanos() / 1_000_000 + " ms: " + events
                            + " events at one instant; " + cluster.nodes().size() + " nodes never need more than "
                            + bound);
        }
    }

    /**
     * Checks that a node finishes its inputs.
     *
     * @param unfinishedInputs the number of consecutive inputs that this node has not finished
     * @throws InvariantViolation if there are too many
     */
    public static void check(SimulatedNode node, int unfinishedInputs) {
        if (unfinishedInputs >= UNFINISHED_INPUTS) {
            throw new InvariantViolation(
                    "TimeProgress",
                    node + " is sending messages to itself in an endless loop after " + node.clockNanos() / 1_000_000
                            + " ms");
        }
    }
}
