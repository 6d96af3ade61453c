package org.quorate.simulation;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.IpAddress;

/** How many ICMP errors Linux sends to one address: six at once, then one a second ({@code net.ipv4.icmp_ratelimit}). */
final class RefusalLimit {
    private static final long INTERVAL_NANOS = 1_000_000_000;
    private static final int BURST = 6;

    /** By address, the time up to which the allowance is used. */
    private final Map<IpAddress, Long> usedUntil = new HashMap<>();

    /** Counts one, if it may be sent. */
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
