package org.quorate.ha.fencing;

import org.jspecify.annotations.Nullable;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.ManagerStatus;

/**
 * Reads manager_status for one daemon, and finds out whether a node has seen a newer one. A restored backup may put a service on A that B
 * has run since. If A obeyed it, both would run the service.
 */
public final class StatusReader {
    /**
     * One content of the file.
     *
     * @param isOutdated whether the file has gone back in time, or this node's copy of it lacks changes
     */
    public record Reading(ManagerStatus status, boolean isOutdated) {
        /** Returns whether services may be started and stopped by the status. */
        public boolean isBinding() {
            return !isOutdated && !status.isRebuilding;
        }
    }

    private final HaEnvironment env;
    private final LeaseMode leases;

    /** The timestamp of the last status if that had no version, and whether such a status was seen to be rewritten. */
    private @Nullable Long unversionedAt;

    private boolean hasUnversionedMaster;

    public StatusReader(HaEnvironment env, LeaseMode leases) {
        this.env = env;
        this.leases = leases;
    }

    /**
     * Reads the file, and tells the guard its version.
     *
     * @throws HaException if the file cannot be read
     */
    public Reading read() {
        ManagerStatus status = readFile();
        // The guard may have heard of a write that came just after the read. Without a second look, a healthy status
        // would often seem outdated, and the LRM would stop obeying it.
        if (leases.isPossible() && leases.query().isPresent() && status.version.isOlderThan(leases.newest())) {
            status = readFile();
        }
        return new Reading(status, !hasUnversionedMaster && status.version.isOlderThan(leases.newest()));
    }

    /**
     * Reads the file. Proxmox's master writes no version, so after a switch back to it, its status would seem outdated forever, and no
     * service would start. Unlike a backup, which must not be obeyed, its status keeps changing.
     */
    private ManagerStatus readFile() {
        ManagerStatus status = env.store().readManagerStatus();
        leases.noteSeen(status.version);
        // A master of Quorate that may have old files rewrites them too. That must not make a backup look alive.
        Long timestamp = leases.isByProxmoxMaster(status) ? status.timestamp : null;
        hasUnversionedMaster = timestamp != null
                && unversionedAt != null
                && (timestamp > unversionedAt || (hasUnversionedMaster && timestamp.equals(unversionedAt)));
        unversionedAt = timestamp;
        return status;
    }
}
