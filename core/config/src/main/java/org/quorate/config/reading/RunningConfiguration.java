package org.quorate.config.reading;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.SystemConfiguration;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.logging.LoggingConfiguration;

/**
 * The typed form of an accepted configuration. It must be kept while it is in effect, because a reload is validated
 * against it.
 *
 * @param addressPreference how names were resolved; it cannot change at run time
 * @param sinceStart the values in effect for the keys that are only read at startup; {@code null} before the first
 *     reload, while the map still has them
 */
public record RunningConfiguration(
        ClusterConfiguration cluster,
        LoggingConfiguration logging,
        SystemConfiguration system,
        AddressPreference addressPreference,
        @Nullable Map<String, CmapValue> sinceStart) {
    /** Creates the configuration of a node that has just started. */
    public RunningConfiguration(
            ClusterConfiguration cluster,
            LoggingConfiguration logging,
            SystemConfiguration system,
            AddressPreference addressPreference) {
        this(cluster, logging, system, addressPreference, null);
    }
}
