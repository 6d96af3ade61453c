package org.quorate.config.host;

/** The paths that corosync uses unless it is given others. They are strings because this module does not touch files. */
public final class DefaultPaths {
    /** The configuration file. */
    public static final String COROSYNC_CONF = "/etc/corosync/corosync.conf";

    /** The authentication key of the cluster. */
    public static final String AUTHKEY = "/etc/corosync/authkey";

    /** The new key during {@code pvecm rotate authkey}. Corosync has no such file. */
    public static final String NEXT_AUTHKEY = AUTHKEY + ".next";

    /** The state directory. */
    public static final String COROSYNC_STATE = "/var/lib/corosync";

    private DefaultPaths() {}
}
