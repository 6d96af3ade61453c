package org.quorate.ha.lrm;

import org.quorate.ha.status.ManagerStatus;

/** The LRM's hold on its agent lock and its watchdog. Each fencing policy has an implementation. */
interface Guard {
    /** How often the lock is tried in one round, a second apart. */
    int TRIES = 6;

    /** Gets or renews the lock, and on success opens or updates the watchdog. */
    boolean renew();

    /** Releases the lock and closes the watchdog, and returns false if that is not safe yet. */
    boolean letGo();

    /** Closes the watchdog of an LRM that has lost its lock and has no active service, and returns false if that is not safe. */
    boolean abandon();

    /** Returns whether the job may begin. */
    boolean permits(Job job, ManagerStatus status);

    /**
     * Writes lrm_status with whatever the policy adds to it.
     *
     * @throws HaException if that fails
     */
    void writeStatus();
}
