package org.quorate.config;

import java.util.List;
import org.quorate.config.key.KeyValues;
import org.quorate.config.key.TotemKeys;

/**
 * What knet is built from (spec 10 §12).
 *
 * @param links configured links, ascending by number
 * @param pmtudIntervalS seconds between discoveries of one link
 * @param mtu {@code knet_mtu}: 0 discovers, else the fixed on-wire packet size in bytes
 * @param compressionModel {@code none}, {@code zlib}, {@code lz4}, …
 * @param compressionThreshold bytes, 0 for knet's default of 100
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
        FailureDetection detection) {
    public KnetParameters {
        links = List.copyOf(links);
    }

    /** With failures found by timeouts alone. */
    public KnetParameters(
            LinkMode linkMode,
            List<LinkParameters> links,
            int pmtudIntervalS,
            int mtu,
            String compressionModel,
            int compressionThreshold,
            int compressionLevel,
            boolean blockUnlistedIps,
            CryptoParameters crypto) {
        this(
                linkMode,
                links,
                pmtudIntervalS,
                mtu,
                compressionModel,
                compressionThreshold,
                compressionLevel,
                blockUnlistedIps,
                crypto,
                FailureDetection.BY_TIMEOUTS);
    }

    /** The same, with failures found another way. */
    public KnetParameters with(FailureDetection other) {
        return new KnetParameters(
                linkMode,
                links,
                pmtudIntervalS,
                mtu,
                compressionModel,
                compressionThreshold,
                compressionLevel,
                blockUnlistedIps,
                crypto,
                other);
    }

    /** With the values of {@link TotemKeys}. */
    public static KnetParameters of(
            KeyValues values, LinkMode linkMode, List<LinkParameters> links, CryptoParameters crypto) {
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
                FailureDetection.of(values));
    }
}
