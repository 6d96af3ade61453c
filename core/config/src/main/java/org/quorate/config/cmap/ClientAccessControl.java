package org.quorate.config.cmap;

/** Decides who may connect to the daemon besides root (spec 50 §4.6). */
public final class ClientAccessControl {
    private ClientAccessControl() {}

    /**
     * Returns whether a client with these effective ids may connect. It needs root's uid or gid, or an id that is
     * allowed by {@code uidgid.config.*} (from the files) or {@code uidgid.*} (set at run time). Other clients get
     * EACCES, and the daemon logs {@code Denied connection attempt from uid:gid}.
     *
     * @param euid the unsigned effective user id
     * @param egid the unsigned effective group id
     */
    public static boolean isAllowed(Cmap map, int euid, int egid) {
        return euid == 0
                || egid == 0
                || isSet(map, "uidgid.uid.", euid)
                || isSet(map, "uidgid.config.uid.", euid)
                || isSet(map, "uidgid.gid.", egid)
                || isSet(map, "uidgid.config.gid.", egid);
    }

    private static boolean isSet(Cmap map, String prefix, int id) {
        return map.getInteger(prefix + Integer.toUnsignedString(id), CmapType.U8, 0) == 1;
    }
}
