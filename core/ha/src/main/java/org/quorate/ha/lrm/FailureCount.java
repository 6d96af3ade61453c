package org.quorate.ha.lrm;

import java.util.Optional;
import org.quorate.ha.status.FailureReport;

/** The recent failures of one host service on this node. They outlast its move, so that it does not come straight back. */
final class FailureCount {
    private static final long RESTART_PAUSE_MILLIS = 1_000;
    private static final long FIRST_BACKOFF_MILLIS = 5_000;
    private static final long MAX_BACKOFF_MILLIS = 60_000;

    /** A check that fails on all nodes must not restart a database every minute. */
    private static final long MAX_DISRUPTIVE_BACKOFF_MILLIS = 600_000;

    /** A failure that comes this long after the last one is taken to have another cause. */
    private static final long BACKOFF_MEMORY_MILLIS = 3_600_000;

    /** The reasons of all services must fit into lrm_status. The journal has the full text. */
    private static final int MAX_REASON_LENGTH = 200;

    private int count;
    private int restarts;
    private String reason = "";
    private boolean hasGivenUp;
    private boolean isBackingOff;
    private long failedAt;
    private long backoffMillis;
    private long retryAt = Long.MIN_VALUE;

    /** Counts a failure, and returns whether the service is restarted here. If not, a back-off begins. */
    boolean add(JobFindings findings, int maxRestart, long now) {
        String why = findings.problem;
        count++;
        reason = why.length() > MAX_REASON_LENGTH ? why.substring(0, MAX_REASON_LENGTH) + "..." : why;
        if (now - failedAt >= BACKOFF_MEMORY_MILLIS) {
            resetBackoff();
        }
        failedAt = now;
        isBackingOff = restarts >= maxRestart;
        if (isBackingOff) {
            restarts = 0;
            hasGivenUp = true;
            backoffMillis = findings.isRetryDisruptive
                    ? Math.clamp(5 * backoffMillis, FIRST_BACKOFF_MILLIS, MAX_DISRUPTIVE_BACKOFF_MILLIS)
                    : Math.clamp(2 * backoffMillis, FIRST_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);
            retryAt = now + backoffMillis;
        } else {
            retryAt = now + Math.min(restarts * RESTART_PAUSE_MILLIS, MAX_BACKOFF_MILLIS);
            restarts++;
        }
        return !isBackingOff;
    }

    boolean mayRetry(long now) {
        return now >= retryAt;
    }

    /** Ends the present back-off. The next one is still longer. */
    void endBackoff() {
        retryAt = Long.MIN_VALUE;
    }

    /** Makes the next back-off the shortest, because the service has worked for a while. */
    void resetBackoff() {
        backoffMillis = 0;
    }

    boolean hasExpired(long timeoutMillis, long now) {
        return count > 0 && mayRetry(now) && now - failedAt >= timeoutMillis;
    }

    /** Forgets the failures, but not the length of the back-off, because nothing has shown that their cause is gone. */
    void expire() {
        count = 0;
        restarts = 0;
        hasGivenUp = false;
    }

    /** Returns what the node has against the service, given its present obstacle. */
    Optional<FailureReport> report(Optional<String> obstacle, long now) {
        boolean isBlocked = obstacle.isPresent() || (isBackingOff && !mayRetry(now));
        return count > 0 || isBlocked
                ? Optional.of(new FailureReport(count, obstacle.orElse(reason), hasGivenUp, isBlocked))
                : Optional.empty();
    }
}
