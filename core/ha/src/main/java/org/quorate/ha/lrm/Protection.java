package org.quorate.ha.lrm;

import org.quorate.ha.status.ManagerStatus;

/** What keeps the LRM's services from running on after the node was fenced: a lock and a watchdog, or a lease. Each fencing policy has an implementation. */
interface Protection {
    /** How often the lock is tried in one round, a second apart. */
    int TRIES = 6;

    /** Gets or renews the lock, and on success opens or updates the watchdog. */
    boolean renew();

    /** Releases the lock and closes the watchdog, and returns false if that is not safe yet. */
    boolean letGo();

    /** Closes the watchdog of an LRM that has lost its lock and has no active service, and returns false if that is not safe. */
    boolean abandon();

    /** Returns whether the node is reset if the LRM ends now. */
    boolean hasOpenWatchdog();

    /** Prepares for the jobs of this status. {@link #permits} follows with the same status. */
    default void prepare(ManagerStatus status) {}

    /** Returns whether the job may begin. */
    boolean permits(Job job, ManagerStatus status);

    /**
     * Writes lrm_status with whatever the policy adds to it.
     *
     * @throws HaException if that fails
     */
    void writeStatus();
}
