package org.quorate.simulation;

/**
 * Checks that there is no packet storm. The number of datagrams in flight is bounded by what the nodes have queued and
 * by the joins that forming a ring needs (Totem, section 4: a processor sends a join when it learns something, and
 * again after a timeout). Messages that answer each other endlessly would fill any network, and the simulator's memory
 * first. The bound is therefore checked after each event, and a violation ends the run at once.
 */
public final class DatagramBounds {
    /**
     * The lowest bound. It covers a node that finds itself alone and sends its whole send queue at one instant, in
     * fragments, to several other nodes.
     */
    private static final int AT_LEAST = 150_000;

    /** How many joins a node may send to each other node for every node that it learns of during a cold start. */
    private static final int TOLD = 2;

    private DatagramBounds() {}

    /** Returns the maximum number of datagrams in flight in a cluster of this size. */
    public static int bound(int nodes) {
        return Math.max(AT_LEAST, TOLD * nodes * nodes * nodes);
    }

    /**
     * Checks the bound.
     *
     * @param inFlight the number of datagrams in flight
     * @throws InvariantViolation if there are too many
     */
    public static void check(SimulatedCluster cluster, int inFlight) {
        int bound = bound(cluster.nodes().size());
        if (inFlight > bound) {
            throw new InvariantViolation(
                    "DatagramBounds",
                    inFlight + " datagrams are in flight after " + cluster.nowNanos() / 1_000_000 + " ms; "
                            + cluster.nodes().size() + " nodes never need more than " + bound);
        }
    }
}
