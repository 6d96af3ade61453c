package org.quorate.ha.lrm;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;

/** Counts the failed health checks of this node's services, and decides what the next failure leads to. */
final class HealthMonitor {
    /** Rounds are shorter during a failover, but checks stay about 10 s apart. */
    private static final long INTERVAL_MILLIS = 8_000;

    private static final long FIRST_BACKOFF_MILLIS = 20_000;
    private static final long MAX_BACKOFF_MILLIS = 300_000;

    /** A service that has needed no restart for this long starts afresh. */
    private static final long MEMORY_MILLIS = 600_000;

    /** What a job does about a service that runs. */
    enum Plan {
        NO_CHECK,
        /** A failure is only counted. */
        COUNT,
        RESTART,
        /** After a failure the service is stopped, and the master moves it. */
        GIVE_UP
    }

    private static final class History {
        long checkedAt = Long.MIN_VALUE;
        int failures;
        int restarts;
        long treatedAt;
        long backoffMillis;
    }

    private final Map<String, History> histories = new HashMap<>();

    static boolean isChecked(Resource resource) {
        return resource.options().check() != null
                || ServiceIds.isOcf(resource.sid())
                || ServiceIds.isAddress(resource.sid());
    }

    /** The history of a service that has moved away stays, so that it does not go back and forth without a pause. */
    void retain(Set<String> sids) {
        histories.keySet().retainAll(sids);
    }

    Plan plan(Resource resource, long now) {
        if (!isChecked(resource)) {
            return Plan.NO_CHECK;
        }
        History history = histories.computeIfAbsent(resource.sid(), _ -> new History());
        if (history.checkedAt > now - INTERVAL_MILLIS) {
            return Plan.NO_CHECK;
        }
        history.checkedAt = now;
        if (now - history.treatedAt > MEMORY_MILLIS) {
            history.restarts = 0;
            history.backoffMillis = 0;
        }
        if (history.failures + 1 < resource.options().checkFailures()
                || now - history.treatedAt < history.backoffMillis) {
            return Plan.COUNT;
        }
        return history.restarts < resource.maxRestart() ? Plan.RESTART : Plan.GIVE_UP;
    }

    /** Notes the outcome of a check that was made under this plan. */
    void note(String sid, Plan plan, boolean isHealthy, long now) {
        History history = histories.get(sid);
        if (history == null || plan == Plan.NO_CHECK) {
            return;
        }
        history.failures = isHealthy || plan != Plan.COUNT ? 0 : history.failures + 1;
        if (!isHealthy && plan != Plan.COUNT) {
            history.restarts = plan == Plan.RESTART ? history.restarts + 1 : 0;
            history.treatedAt = now;
            history.backoffMillis = Math.clamp(2 * history.backoffMillis, FIRST_BACKOFF_MILLIS, MAX_BACKOFF_MILLIS);
        }
    }
}
