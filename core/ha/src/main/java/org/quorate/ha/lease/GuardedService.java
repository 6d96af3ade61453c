package org.quorate.ha.lease;

import org.quorate.ha.OnIsolation;

/**
 * A service that may run on this node, and that the guard must therefore contain when the lease runs out.
 *
 * @param token its fencing token, which differs if it has been started anywhere since
 * @param depth the length of its longest chain of prerequisites; services with a greater depth are stopped first
 * @param mayContinue whether the master has given it to this node to run, so that a paused instance with this token may be resumed
 */
public record GuardedService(String sid, long token, OnIsolation onIsolation, int depth, boolean mayContinue) {
    GuardedService toBeKilled() {
        return new GuardedService(sid, token, OnIsolation.KILL, depth, false);
    }

    /** The host resets the node for a service that may continue even if it finds nothing left of it. */
    GuardedService afterReturn(boolean needsReset) {
        return needsReset || onIsolation == OnIsolation.RESET
                ? new GuardedService(sid, token, OnIsolation.RESET, depth, true)
                : toBeKilled();
    }

    GuardedService with(OnIsolation other) {
        return new GuardedService(sid, token, other, depth, mayContinue);
    }
}
