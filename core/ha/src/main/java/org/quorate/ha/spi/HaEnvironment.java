package org.quorate.ha.spi;

import org.quorate.base.RandomSource;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.HaTimes;
import org.quorate.ha.config.HaSettings;

/**
 * Everything through which one CRM or one LRM reaches the outside. The two daemons of a node share none of these objects, except for the
 * clock.
 *
 * @param random the source of uids
 */
public record HaEnvironment(
        HaPolicy policy,
        ClusterView view,
        HaStore store,
        Locks locks,
        Watchdog watchdog,
        HaClock clock,
        HaLog log,
        RandomSource random,
        GuardLink guard,
        Machine machine) {
    /** Creates the environment of a node that has no guard, and so always uses locks. */
    public HaEnvironment(
            HaPolicy policy,
            ClusterView view,
            HaStore store,
            Locks locks,
            Watchdog watchdog,
            HaClock clock,
            HaLog log,
            RandomSource random) {
        this(policy, view, store, locks, watchdog, clock, log, random, GuardLink.NONE, Machine.PLAIN);
    }

    /** Returns the name of this node. */
    public String node() {
        return view.localNode();
    }

    /** Refreshes the view, and returns whether that worked. */
    public boolean refresh() {
        try {
            view.refresh();
            return true;
        } catch (HaException failure) {
            // Proxmox's simulator has no such line.
            if (policy.retriesFailedReads()) {
                log.warn("cluster file system update failed - " + failure.getMessage());
            }
            return false;
        }
    }

    /** Returns the settings, or the defaults if they cannot be read. */
    public HaSettings settings() {
        try {
            return store.readSettings();
        } catch (HaException failure) {
            log.error("unable to get HA settings from datacenter.cfg - " + failure.getMessage());
            return HaSettings.DEFAULTS;
        }
    }

    public void event(HaEvent.Kind kind, String sid, String node, String text) {
        log.event(new HaEvent(kind, sid, node, text));
    }

    /** Returns the milliseconds that are left of the round that began at this time, and warns if it took far too long. */
    public long restOfRound(long startMillis, boolean isActive) {
        long elapsed = clock.monotonicMillis() - startMillis;
        if (elapsed > 3 * HaTimes.ROUND) {
            log.warn("loop took too long (" + elapsed / 1000 + " seconds)");
        }
        return Math.max(0, (isActive ? HaTimes.ROUND : HaTimes.IDLE_ROUND) - elapsed);
    }
}
