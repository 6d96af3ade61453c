package org.quorate.management.ha;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumConfigKeys;
import org.quorate.config.key.TotemKeys;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;

/** Compares the failover time with the timeouts in /etc/pve/corosync.conf. */
final class FailoverAdvice {
    private static final String FILE = "corosync.conf";
    private static final List<ConfigKey> TIMEOUTS = List.of(
            TotemKeys.TOKEN_MS,
            TotemKeys.TOKEN_COEFFICIENT_MS,
            TotemKeys.CONSENSUS_MS,
            TotemKeys.SILENCE_TIMEOUT_MS,
            QuorumConfigKeys.DEVICE_TIMEOUT_MS);

    private FailoverAdvice() {}

    /** Returns the real time and its cure, or nothing if the setting is met or does not apply. */
    static Optional<String> warning(ClusterFileSystem files, ClusterOptions options) {
        String text = options.usesLeases() ? files.read(FILE).orElse(null) : null;
        if (text == null) {
            return Optional.empty();
        }
        try {
            FailoverTime time = timeOf(EditableCorosyncConf.parse(FILE, SurrogateEscape.encode(text)), options);
            return time.isMet() ? Optional.empty() : Optional.of(time.warning());
        } catch (OperationException invalid) {
            return Optional.of("The failover time cannot be checked: " + invalid.getMessage());
        }
    }

    private static FailoverTime timeOf(EditableCorosyncConf conf, ClusterOptions options) throws OperationException {
        int nodes = conf.nodes().size();
        ConfigKeyValues timeouts;
        try {
            timeouts = ConfigKeyValues.ofNumbers(TIMEOUTS, key -> textOf(key, conf), nodes);
        } catch (IllegalArgumentException e) {
            throw new OperationException(FILE + ": " + e.getMessage());
        }
        return new FailoverTime(
                options.failoverSeconds(),
                nodes,
                timeouts.number(TotemKeys.TOKEN_MS),
                timeouts.number(TotemKeys.CONSENSUS_MS),
                timeouts.number(TotemKeys.SILENCE_TIMEOUT_MS),
                conf.hasQuorumDevice()
                        ? FailoverTime.deviceMillisOf(timeouts.number(QuorumConfigKeys.DEVICE_TIMEOUT_MS))
                        : 0);
    }

    private static @Nullable String textOf(ConfigKey key, EditableCorosyncConf conf) {
        String text = key.equals(QuorumConfigKeys.DEVICE_TIMEOUT_MS)
                ? conf.quorumDevice(key.name(), "")
                : conf.totem(key.name(), "");
        return text.isEmpty() ? null : text;
    }
}
