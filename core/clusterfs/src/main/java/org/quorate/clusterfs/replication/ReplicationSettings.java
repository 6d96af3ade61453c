package org.quorate.clusterfs.replication;

/**
 * The timing and options of the replication state machine. All times are in seconds.
 *
 * @param verifyEvery the interval between verifications of all states
 * @param verifyAfterExchange whether to verify also at the end of each exchange
 * @param rejoinAfter the minimum time between attempts to join; a member that finds its state to differ rejoins at once
 *     the first time
 * @param answerWithin the longest time that a caller waits, unless {@link RingTimeouts#recoverySeconds} is longer
 */
public record ReplicationSettings(long verifyEvery, boolean verifyAfterExchange, long rejoinAfter, long answerWithin) {
    /** The settings of pmxcfs, except that callers do not wait forever and trees are verified after each exchange. */
    public static final ReplicationSettings DEFAULT = new ReplicationSettings(3600, true, 5, 30);
}
