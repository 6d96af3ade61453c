package org.quorate.management.ha;

import java.util.List;
import java.util.Optional;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.TotemKeys;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;

/** Compares the failover time with the timeouts in /etc/pve/corosync.conf. */
final class FailoverAdvice {
    private static final String FILE = "corosync.conf";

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
        Cmap map = new Cmap();
        for (ConfigKey key : List.of(
                TotemKeys.TOKEN_MS,
                TotemKeys.TOKEN_COEFFICIENT_MS,
                TotemKeys.CONSENSUS_MS,
                TotemKeys.SILENCE_TIMEOUT_MS)) {
            String value = conf.totem(key.path().substring("totem.".length()), "");
            if (!value.isEmpty()) {
                map.set(key.path(), CmapValue.ofInteger(key.type(), number(key.path(), value)));
            }
        }
        int nodes = conf.nodes().size();
        ConfigKeyValues totem = ConfigKeyValues.of(map, nodes);
        return new FailoverTime(
                options.failoverSeconds(),
                nodes,
                totem.number(TotemKeys.TOKEN_MS),
                totem.number(TotemKeys.CONSENSUS_MS),
                totem.number(TotemKeys.SILENCE_TIMEOUT_MS),
                conf.hasQuorumDevice()
                        ? FailoverTime.deviceMillisOf(
                                number("quorum.device.timeout", conf.quorumDevice("timeout", "0")))
                        : 0);
    }

    private static long number(String key, String value) throws OperationException {
        if (!value.matches("[0-9]{1,9}")) {
            throw new OperationException(
                    FILE + ": " + key + " is '" + value + "', which is not a number of up to nine digits");
        }
        return Long.parseLong(value);
    }
}
