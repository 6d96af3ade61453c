package org.quorate.config;

import org.quorate.config.key.KeyValues;
import org.quorate.config.key.TotemKeys;

/**
 * What a node on knet does about failures before corosync's timeouts would (docs/failures.md).
 *
 * @param fastRecovery whether lost tokens, lost packets and dead links are made up for as soon as they are measured
 * @param fastFailover whether a node is given up when its machine refuses packets on every link
 * @param silenceMs after which a node that does not answer is given up; 0 leaves that to the ring's timeouts
 */
public record FailureDetection(boolean fastRecovery, boolean fastFailover, int silenceMs) {
    /** Nothing: as corosync. */
    public static final FailureDetection BY_TIMEOUTS = new FailureDetection(false, false, 0);

    static FailureDetection of(KeyValues values) {
        return new FailureDetection(
                values.isOn(TotemKeys.FAST_RECOVERY),
                values.isOn(TotemKeys.FAST_FAILOVER),
                values.integer(TotemKeys.SILENCE_TIMEOUT_MS));
    }
}
