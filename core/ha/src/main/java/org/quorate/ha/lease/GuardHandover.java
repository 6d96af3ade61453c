package org.quorate.ha.lease;

import java.util.List;

/**
 * What a guard passes on to the process that replaces it in an upgrade.
 *
 * @param leaseUntil the end of the lease
 * @param askedUntil the end of the longest lease that was asked for
 */
public record GuardHandover(
        GuardStatus.Phase phase,
        List<GuardedService> services,
        long leaseUntil,
        long askedUntil,
        WatchdogTimeouts timeouts) {}
