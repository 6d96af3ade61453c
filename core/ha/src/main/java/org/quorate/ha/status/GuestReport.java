package org.quorate.ha.status;

import org.quorate.ha.ServiceIds;

/**
 * What an LRM has to say about one of its guests. It is meant for operators, and proves nothing.
 *
 * @param staleLock the kind of the lock in the guest's file that no task holds, or empty
 */
public record GuestReport(String staleLock) {
    public static final GuestReport NONE = new GuestReport("");

    /** Returns Proxmox's command that removes the lock of a guest. */
    public static String unlockCommand(String sid) {
        return (ServiceIds.migratesLive(sid) ? "qm" : "pct") + " unlock " + ServiceIds.name(sid);
    }
}
