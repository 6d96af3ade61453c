package org.quorate.config.reading;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.SystemConfiguration;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.logging.LoggingConfiguration;

/**
 * The typed side of an accepted configuration, to be kept while it is in effect: a reload is judged against it.
 *
 * @param addressPreference how names were resolved; cannot change at run time
 * @param sinceStart values of the keys that only a start reads, as they are in effect; {@code null} before the first reload, when the
 *     map has them
 */
public record RunningConfiguration(
        ClusterConfiguration cluster,
        LoggingConfiguration logging,
        SystemConfiguration system,
        AddressPreference addressPreference,
        @Nullable Map<String, CmapValue> sinceStart) {
    /** As it is after a start. */
    public RunningConfiguration(
            ClusterConfiguration cluster,
            LoggingConfiguration logging,
            SystemConfiguration system,
            AddressPreference addressPreference) {
        this(cluster, logging, system, addressPreference, null);
    }
}
