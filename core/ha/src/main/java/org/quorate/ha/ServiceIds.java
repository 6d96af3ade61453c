package org.quorate.ha;

/** Interprets service ids, which have the form {@code TYPE:NAME}, such as {@code vm:100} or {@code systemd:nginx.service}. */
public final class ServiceIds {
    /** The type of services that are systemd units. */
    public static final String UNIT_TYPE = "systemd";

    private ServiceIds() {}

    public static String type(String sid) {
        return sid.substring(0, Math.max(0, sid.indexOf(':')));
    }

    public static String name(String sid) {
        return sid.substring(sid.indexOf(':') + 1);
    }

    /** Returns whether the service is a systemd unit. Unlike a guest, a unit has no file that ties it to one node. */
    public static boolean isUnit(String sid) {
        return sid.startsWith(UNIT_TYPE + ":");
    }

    /** Returns whether the service can move while it runs. */
    public static boolean migratesLive(String sid) {
        return sid.startsWith("vm:");
    }
}
