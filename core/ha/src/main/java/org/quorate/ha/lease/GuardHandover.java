package org.quorate.ha.lease;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.ha.StatusVersion;

/**
 * What a guard passes on to the process that replaces it in an upgrade.
 *
 * @param leaseUntil the end of the lease
 * @param askedUntil the end of the longest lease that was asked for
 * @param extendedUntil the end of the lease that rests on the file system
 * @param newest the newest version of manager_status that the guard has heard of
 * @param progress the LRM's last report, if there was one
 * @param grantEnds for each peer, the end of what the guard has granted
 */
public record GuardHandover(
        GuardStatus.Phase phase,
        List<GuardedService> services,
        long leaseUntil,
        long askedUntil,
        WatchdogTimeouts timeouts,
        long extendedUntil,
        StatusVersion newest,
        Optional<GuardRequest.Progress> progress,
        SortedMap<Integer, Long> grantEnds) {}
