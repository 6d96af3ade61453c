package org.quorate.simulation.scenario;

import org.quorate.base.RandomSource;

/** How much the clients send. */
public enum TrafficProfile {
    NONE(0),
    /**
     * One message of 16 to 1400 bytes every three seconds in the whole cluster, or one per second if three clients on
     * each node have joined.
     */
    LIGHT(2_000, 16, 64, 300, 1_400),
    /**
     * 10 messages per second of 16 B to 200 KB in the whole cluster, or 30 if three clients on each node have joined.
     */
    MIXED(60, 16, 64, 300, 1_400, 9_000, 70_000, 200_000),
    /**
     * As much as the ring accepts: the client of every node sends 1400-byte messages whenever the send queue has space.
     */
    FULL(1, 1_400);

    private final int longestGapMillis;
    private final int[] sizes;

    TrafficProfile(int longestGapMillis, int... sizes) {
        this.longestGapMillis = longestGapMillis;
        this.sizes = sizes;
    }

    /** Returns a random delay until the next message, in ms. */
    int nextGapMillis(RandomSource random) {
        return 1 + random.nextInt(longestGapMillis);
    }

    /** Returns a random message size, in bytes. */
    int nextSize(RandomSource random) {
        return sizes[random.nextInt(sizes.length)];
    }
}
