package org.quorate.ha.lrm;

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
        @Nullable String timeout) {
    static Job of(String sid, ServiceEntry entry) {
        return new Job(sid, entry.uid, entry.state, entry.target, entry.timeout);
    }

    static Job stop(String sid) {
        return new Job(sid, "", ServiceState.REQUEST_STOP, null, null);
    }

    /** Returns whether the job can make the service run somewhere. */
    boolean needsGuard() {
        return state == ServiceState.STARTED || state.isMove();
    }
}
