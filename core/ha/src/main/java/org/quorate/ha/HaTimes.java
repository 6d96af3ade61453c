package org.quorate.ha;

/** The durations on which the HA daemons of all nodes agree, in milliseconds. All but {@link #RESET_BOUND} are Proxmox's. */
public final class HaTimes {
    /** A round of a master or of an active LRM. */
    public static final long ROUND = 10_000;

    /** A round of a daemon that waits. */
    public static final long IDLE_ROUND = 5_000;

    /** A node must be absent for this long before its services are fenced. */
    public static final long FENCE_DELAY = 60_000;

    /** A lock that was not renewed for this long can be removed. */
    public static final long LOCK_LIFETIME = 120_000;

    /** watchdog-mux stops feeding the device when a client's last update is older than this. */
    public static final long CLIENT_TIMEOUT = 60_000;

    /** The watchdog device resets the machine when it was not fed for this long. */
    public static final long DEVICE_TIMEOUT = 10_000;

    /**
     * A guarded node is reset at most this long after it began its last renewal of a lock. The device's timeout counts three times: for
     * a pause of watchdog-mux between deciding and feeding, for closing the device, which Linux takes for a feed, and for the expiry.
     * The rest is a margin for a device or a clock that is up to 10 % slow.
     */
    public static final long RESET_BOUND = CLIENT_TIMEOUT + 3 * DEVICE_TIMEOUT + 10_000;

    private HaTimes() {}
}
