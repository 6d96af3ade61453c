package org.quorate.config;

import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.TotemKeys;

/**
 * The settings that let a knet node react to failures before corosync's timeouts would expire
 * (docs/internals/failure-detection.md).
 *
 * @param fastRecovery whether the node recovers from lost tokens, lost packets and dead links as soon as it detects
 *     them
 * @param fastFailover whether the exit of this node's process is announced to the other nodes
 * @param silenceMs {@code totem.silence_timeout} as configured, in ms
 * @param leaseMs how long a quorum lease stays valid after the last contact, in ms; 0 if this node grants no leases
 */
public record FailureDetectionSettings(boolean fastRecovery, boolean fastFailover, int silenceMs, int leaseMs) {
    /** The settings that detect failures by timeouts alone, as corosync does. */
    public static final FailureDetectionSettings BY_TIMEOUTS = new FailureDetectionSettings(false, false, 0, 0);

    static FailureDetectionSettings of(ConfigKeyValues values) {
        int silenceMs = values.integer(TotemKeys.SILENCE_TIMEOUT_MS);
        // A new ring waits for the leases of former members, so they must not last much longer than the timeouts do.
        long timeoutsMs = values.number(TotemKeys.TOKEN_MS) + values.number(TotemKeys.CONSENSUS_MS);
        return new FailureDetectionSettings(
                values.isOn(TotemKeys.FAST_RECOVERY), values.isOn(TotemKeys.FAST_FAILOVER), silenceMs, (int)
                        Math.min(silenceMs, Math.max(TotemKeys.MIN_SILENCE_MS, timeoutsMs)));
    }
}
