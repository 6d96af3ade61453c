package org.quorate.simulation;

/**
 * No Zeno runs: what happens at one instant ends. An input that makes its own next input due at once keeps virtual time where it is
 * for ever, and a real node's processor busy for ever. Looked at after each event and each input; ends the run at once.
 */
public final class TimeProgress {
    /** All datagrams on their way may arrive at one instant, and what they ask of a node's timers may be due then. */
    private static final int EVENTS_PER_DATAGRAM = 4;

    /** A node that is still not through with what it says to itself never will be. */
    private static final int UNFINISHED_INPUTS = 3;

    private TimeProgress() {}

    /** The most events at one instant in a cluster of so many nodes. */
    public static long bound(int nodes) {
        return (long) EVENTS_PER_DATAGRAM * DatagramBounds.bound(nodes);
    }

    /**
     * @param events that happened at this instant of the run
     * @throws InvariantViolation if there are too many
     */
    public static void check(SimulatedCluster cluster, long events) {
        long bound = bound(cluster.nodes().size());
        if (events > bound) {
            throw new InvariantViolation(
                    "TimeProgress",
                    "virtual time stands still after " + cluster.nowNanos() / 1_000_000 + " ms: " + events
                            + " events at one instant; " + cluster.nodes().size() + " nodes never need more than "
                            + bound);
        }
    }

    /**
     * @param unfinishedInputs of this node in a row
     * @throws InvariantViolation if there are too many
     */
    public static void check(SimulatedNode node, int unfinishedInputs) {
        if (unfinishedInputs >= UNFINISHED_INPUTS) {
            throw new InvariantViolation(
                    "TimeProgress",
                    node + " goes on sending messages to itself without end after " + node.clockNanos() / 1_000_000
                            + " ms");
        }
    }
}
