package org.quorate.config;

import java.util.List;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.TotemKeys;

/**
 * The settings of the knet layer (spec 10 §12).
 *
 * @param links the configured links, in ascending order of their numbers
 * @param pmtudIntervalS the interval between path MTU discoveries on one link, in seconds
 * @param mtu {@code knet_mtu}: the fixed on-wire packet size in bytes, or 0 to discover it
 * @param compressionModel {@code none}, {@code zlib}, {@code lz4}, …
 * @param compressionThreshold the threshold in bytes, or 0 for knet's default of 100
 * @param blockUnlistedIps whether access lists are enforced
 */
public record KnetParameters(
        LinkMode linkMode,
        List<LinkParameters> links,
        int pmtudIntervalS,
        int mtu,
        String compressionModel,
        int compressionThreshold,
        int compressionLevel,
        boolean blockUnlistedIps,
        CryptoParameters crypto,
        FailureDetectionSettings detection) {
    public KnetParameters {
        links = List.copyOf(links);
    }

    /** Creates the settings from the values of {@link TotemKeys}. */
    public static KnetParameters of(
            ConfigKeyValues values, LinkMode linkMode, List<LinkParameters> links, CryptoParameters crypto) {
        return new KnetParameters(
                linkMode,
                links,
                values.integer(TotemKeys.KNET_PMTUD_INTERVAL_S),
                values.integer(TotemKeys.KNET_MTU),
                values.text(TotemKeys.KNET_COMPRESSION_MODEL),
                values.integer(TotemKeys.KNET_COMPRESSION_THRESHOLD),
                values.integer(TotemKeys.KNET_COMPRESSION_LEVEL),
                values.isOn(TotemKeys.BLOCK_UNLISTED_IPS),
                crypto,
                FailureDetectionSettings.of(values));
    }
}
