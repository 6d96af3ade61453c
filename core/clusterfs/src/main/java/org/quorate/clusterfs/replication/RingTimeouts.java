package org.quorate.clusterfs.replication;

import java.util.Optional;
import java.util.function.Function;

/**
 * The effective timeouts of the running ring, which grow with the number of nodes.
 *
 * @param token the value of {@link #TOKEN_KEY} in cmap, in ms
 * @param consensus the value of {@link #CONSENSUS_KEY} in cmap, in ms
 */
public record RingTimeouts(long token, long consensus) {
    public static final String TOKEN_KEY = "runtime.config.totem.token";
    public static final String CONSENSUS_KEY = "runtime.config.totem.consensus";

    /** The timeouts before the first contact with corosync. */
    public static final RingTimeouts UNKNOWN = new RingTimeouts(0, 0);

    /** The allowance for a state exchange, in which a sick member may have to be evicted first. */
    private static final long EXCHANGE_MILLIS = 10_000;

    /** A call must fail before a lock that its caller has just taken can expire, or the caller would go on beside the next holder. */
    private static final long LONGEST_SECONDS = 110;

    /** Reads the timeouts through a function that looks up a number in cmap. */
    public static RingTimeouts read(Function<String, Optional<Long>> cmap) {
        return new RingTimeouts(
                cmap.apply(TOKEN_KEY).orElse(UNKNOWN.token),
                cmap.apply(CONSENSUS_KEY).orElse(UNKNOWN.consensus));
    }

    /** Returns for how many seconds the loss of a node may hold up writes (docs/internals/filesystem-guarantees.md#the-call-timeout, "The call timeout"). */
    public long recoverySeconds(QdeviceTimeouts device) {
        return Math.min(outageSeconds(device.timeout()), LONGEST_SECONDS);
    }

    /** Returns the same without the upper limit, for a wait that is not a single call. */
    public long outageSeconds(long deviceTimeoutMillis) {
        // The eviction takes token + consensus. The second token timeout is a margin that grows with the cluster,
        // as the hold of an idle token and the exchange do.
        long ringMillis = 2 * token + consensus;
        // The new ring may wait until qnetd has evicted the node too, 1.2 timeouts after the loss.
        long deviceMillis = 2 * deviceTimeoutMillis;
        return Math.ceilDiv(Math.max(ringMillis, deviceMillis) + EXCHANGE_MILLIS, 1000);
    }
}
