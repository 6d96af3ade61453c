package org.quorate.ha.crm;

import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Locks;

/** The CRM's hold on the manager lock, and the watchdog that resets a master which hangs while it has the lock (spec 75 §3.1). */
final class ManagerLock {
    /** A try can wait for the eviction of a node. After a longer one, the watchdog would expire before the next round, so it is repeated. */
    private static final long LONGEST_TRY_MILLIS = HaTimes.CLIENT_TIMEOUT / 2;

    private final HaEnvironment env;
    private final LockWatch watch;
    private OptionalLong ownStamp = OptionalLong.empty();
    private long renewedAtMillis;
    private boolean watchdogOpen;

    ManagerLock(HaEnvironment env, LockWatch watch) {
        this.env = env;
        this.watch = watch;
    }

    /** Returns when the last successful try began. */
    long renewedAtMillis() {
        return renewedAtMillis;
    }

    boolean hasOpenWatchdog() {
        return watchdogOpen;
    }

    /** Tries for up to five seconds, and updates an open watchdog on success. */
    Locks.Outcome take() {
        boolean wasFree = false;
        for (int attempt = 0; attempt < Locks.TRIES; attempt++) {
            if (attempt > 0) {
                env.clock().sleep(1000);
            }
            long start = env.clock().monotonicMillis();
            try {
                if (!env.policy().trustsLocks() && isAnotherMasterAlive(start)) {
                    return Locks.Outcome.REFUSED;
                }
                Locks.Outcome outcome = env.locks().take(Locks.MASTER);
                if (outcome != Locks.Outcome.REFUSED) {
                    renewedAtMillis = start;
                    ownStamp =
                            env.policy().trustsLocks() ? ownStamp : env.locks().stamp(Locks.MASTER);
                    // A repeated try must not hide that the lock was free. Another master may have moved services in
                    // between.
                    wasFree |= outcome == Locks.Outcome.ACQUIRED;
                    // The update counts from the start of the try. After one that has waited for an eviction, the
                    // watchdog would reset a healthy master.
                    if (env.clock().monotonicMillis() - start <= LONGEST_TRY_MILLIS) {
                        updateWatchdog();
                        return wasFree ? Locks.Outcome.ACQUIRED : outcome;
                    }
                }
            } catch (HaException failure) {
                env.log().warn("unable to read the manager lock - " + failure.getMessage());
            }
        }
        return Locks.Outcome.REFUSED;
    }

    /**
     * Returns whether another master's watchdog may not have expired yet. To ask for a lock is to ask for its removal, which Proxmox's
     * pmxcfs grants after a step of its clock. Two masters would then recover the same guest to different nodes.
     */
    private boolean isAnotherMasterAlive(long now) {
        LockWatch.Sighting lock = watch.observe(Locks.MASTER);
        return lock.stamp().isPresent()
                && !lock.stamp().equals(ownStamp)
                && now - lock.sinceMillis() < HaTimes.RESET_BOUND;
    }

    private void updateWatchdog() {
        try {
            if (watchdogOpen) {
                env.watchdog().update(renewedAtMillis);
            }
        } catch (HaException failure) {
            env.log().error("watchdog update failed - " + failure.getMessage());
        }
    }

    /**
     * Opens the watchdog.
     *
     * @throws HaException if there is none
     */
    void openWatchdog() {
        env.watchdog().open();
        watchdogOpen = true;
        updateWatchdog();
        env.event(HaEvent.Kind.WATCHDOG_ARMED, "", env.node(), "The CRM has opened its watchdog.");
    }

    void closeWatchdog() {
        if (watchdogOpen) {
            watchdogOpen = false;
            try {
                env.watchdog().close();
                env.event(HaEvent.Kind.WATCHDOG_RELEASED, "", env.node(), "The CRM has closed its watchdog.");
            } catch (HaException failure) {
                env.log().error("watchdog close failed - " + failure.getMessage());
            }
        }
    }

    boolean release() {
        return env.locks().release(Locks.MASTER);
    }
}
