package org.quorate.simulation;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.IpAddress;

/**
 * Limits the ICMP errors to one address as Linux does: a burst of six, and then one per second
 * ({@code net.ipv4.icmp_ratelimit}).
 */
final class IcmpRateLimiter {
    private static final long INTERVAL_NANOS = 1_000_000_000;
    private static final int BURST = 6;

    /** The time up to which the allowance is used up, for each address. */
    private final Map<IpAddress, Long> usedUntil = new HashMap<>();

    /** Returns whether an error may be sent now, and counts it if so. */
    boolean allows(IpAddress to, long nowNanos) {
        long used = Math.max(usedUntil.getOrDefault(to, Long.MIN_VALUE), nowNanos - BURST * INTERVAL_NANOS)
                + INTERVAL_NANOS;
        if (used > nowNanos) {
            return false;
        }
        usedUntil.put(to, used);
        return true;
    }
}
