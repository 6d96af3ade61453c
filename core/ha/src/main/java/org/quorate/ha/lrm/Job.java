package org.quorate.ha.lrm;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * One instruction for one service (spec 75 §7.5).
 *
 * @param uid that of the entry, or empty for a stop on the LRM's own initiative
 */
record Job(
        String sid,
        String uid,
        ServiceState state,
        @Nullable String target,
        @Nullable String timeout,
        Map<String, String> options,
        @Nullable String unknownState) {
    static Job of(String sid, ServiceEntry entry) {
        return new Job(
                sid, entry.uid, entry.state, entry.target, entry.timeout, entry.migrateOptions, entry.unknownState);
    }

    static Job stop(String sid) {
        return stop(sid, null);
    }

    static Job stop(String sid, @Nullable String timeout) {
        return new Job(sid, "", ServiceState.REQUEST_STOP, null, timeout, Map.of(), null);
    }

    /** Returns whether the job can make the service run somewhere. */
    boolean needsGuard() {
        return state == ServiceState.STARTED || state.isMove();
    }
}
