package org.quorate.clusterfs.replication;

import java.util.Optional;
import java.util.function.Function;

/**
 * The settings on which it depends how long a QDevice's vote can take to reach the survivor of a failure.
 *
 * @param timeout {@code quorum.device.timeout}, in ms
 * @param syncTimeout {@code quorum.device.sync_timeout}, in ms
 */
public record QdeviceTimeouts(long timeout, long syncTimeout) {
    /** The defaults of corosync.conf. */
    public static final QdeviceTimeouts DEFAULT = new QdeviceTimeouts(10_000, 30_000);

    private static final long SHORTEST_FAILOVER_SECONDS = 60;

    /** A handover takes 2.4 timeouts. */
    private static final int HANDOVER_TIMEOUTS = 3;

    /** Reads the timeouts through a function that looks up a number in cmap. */
    public static QdeviceTimeouts read(Function<String, Optional<Long>> cmap) {
        return new QdeviceTimeouts(
                cmap.apply("quorum.device.timeout").orElse(DEFAULT.timeout),
                cmap.apply("quorum.device.sync_timeout").orElse(DEFAULT.syncTimeout));
    }

    /** Returns an upper bound of the handover delay, in ms. */
    public long handoverMillis() {
        return HANDOVER_TIMEOUTS * timeout;
    }

    /**
     * Returns for how many seconds after the loss of quorum the vote counts as part of the same failover. The survivor
     * must not wait for the dead node then.
     */
    long failoverSeconds() {
        return Math.max(SHORTEST_FAILOVER_SECONDS, (syncTimeout + handoverMillis()) / 1000);
    }
}
