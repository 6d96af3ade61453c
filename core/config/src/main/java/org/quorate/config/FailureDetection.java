package org.quorate.config;

import org.quorate.config.key.KeyValues;
import org.quorate.config.key.TotemKeys;

/**
 * What a node on knet does about failures before corosync's timeouts would (docs/operating/failures.md).
 *
 * @param fastRecovery whether lost tokens, lost packets and dead links are made up for as soon as they are measured
 * @param fastFailover whether the exit of this node's process is announced to the other nodes
 * @param silenceMs {@code totem.silence_timeout} as configured, in ms
 * @param leaseMs how long a quorum lease outlasts the last contact, in ms; 0 if this node grants no leases
 * @param replayedLayout 3 to 6 if the node behaves as the program that wrote recordings of that layout, else 0; only a replay sets it
 */
public record FailureDetection(
        boolean fastRecovery, boolean fastFailover, int silenceMs, int leaseMs, int replayedLayout) {
    /** Nothing: as corosync. */
    public static final FailureDetection BY_TIMEOUTS = new FailureDetection(false, false, 0, 0, 0);

    static FailureDetection of(KeyValues values) {
        int silenceMs = values.integer(TotemKeys.SILENCE_TIMEOUT_MS);
        // A new ring waits for the leases of former members, so they must not last much longer than the timeouts do.
        long timeoutsMs = values.number(TotemKeys.TOKEN_MS) + values.number(TotemKeys.CONSENSUS_MS);
        return new FailureDetection(
                values.isOn(TotemKeys.FAST_RECOVERY),
                values.isOn(TotemKeys.FAST_FAILOVER),
                silenceMs,
                (int) Math.min(silenceMs, Math.max(TotemKeys.MIN_SILENCE_MS, timeoutsMs)),
                0);
    }

    /** The same settings as the program that wrote recordings of layout 3 understood them. */
    public FailureDetection ofLayout3() {
        return new FailureDetection(fastRecovery, fastFailover, silenceMs, 0, 3);
    }

    /** The same settings as the program that wrote recordings of layout 4, 5 or 6 understood them. */
    public FailureDetection ofLayout(int layout) {
        return new FailureDetection(fastRecovery, fastFailover, silenceMs, leaseMs, layout);
    }

    /** Whether the node behaves as the program that wrote recordings of layout 3. */
    public boolean isOfLayout3() {
        return replayedLayout == 3;
    }

    /** Whether the node behaves as the program that wrote recordings of layout 4. */
    public boolean isOfLayout4() {
        return replayedLayout == 4;
    }

    /** Whether the node behaves as the program that wrote recordings of layout 5. */
    public boolean isOfLayout5() {
        return replayedLayout == 5;
    }

    /** Whether the node behaves as the program that wrote recordings of layout 3 or 4. */
    public boolean isBeforeLayout5() {
        return isOfLayout3() || isOfLayout4();
    }

    /** Whether the node behaves as the program that wrote recordings of layout 3, 4 or 5. */
    public boolean isBeforeLayout6() {
        return isBeforeLayout5() || isOfLayout5();
    }

    /** Whether the node behaves as the program that wrote recordings of any earlier layout from 3 on. */
    public boolean isOfEarlierLayout() {
        return replayedLayout != 0;
    }

    /** Whether ICMP "port unreachable" evicts a node. It never does outside of a replay. */
    public boolean evictsOnIcmp() {
        return isOfLayout3() && fastFailover;
    }
}
