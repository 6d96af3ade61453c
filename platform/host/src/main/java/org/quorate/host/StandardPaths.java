package org.quorate.host;

import java.nio.file.Path;
import org.quorate.config.host.DefaultPaths;

/** The paths that corosync and Proxmox VE use, and that more than one of our programs must agree on. */
public final class StandardPaths {
    /** The configuration that the cluster engine reads. */
    public static final Path COROSYNC_CONF = Path.of(DefaultPaths.COROSYNC_CONF);

    /** The authentication key of the cluster, unless the configuration names another file. */
    public static final Path AUTHKEY = Path.of(DefaultPaths.AUTHKEY);

    /** The second key file, which {@code pvecm rotate authkey} selects while it replaces the first. */
    public static final Path NEXT_AUTHKEY = Path.of(DefaultPaths.NEXT_AUTHKEY);

    /** The state directory of the cluster engine, unless the configuration names another. */
    public static final Path COROSYNC_STATE = Path.of(DefaultPaths.COROSYNC_STATE);

    /** The directory below which the quorum device keeps its certificates. */
    public static final Path QDEVICE_HOME = Path.of("/etc/corosync/qdevice");

    public static final Path QDEVICE_SOCKET = Path.of("/run/corosync-qdevice/corosync-qdevice.sock");

    /** The mount point of the cluster file system. */
    public static final Path ETC_PVE = Path.of("/etc/pve");

    /** The directory of the database of the cluster file system. */
    public static final Path PMXCFS_STATE = Path.of("/var/lib/pve-cluster");

    /** The directory of the files that the cluster file system needs only while it runs. */
    public static final Path PMXCFS_RUN = Path.of("/run/pve-cluster");

    /** The file that a command locks while it changes the membership of this machine. */
    public static final Path PVECM_LOCK = Path.of("/var/lock/pvecm.lock");

    /** Proxmox's service on port 8006. Where it is installed, the machine runs Proxmox VE. */
    public static final Path PVEPROXY = Path.of("/usr/bin/pveproxy");

    /** A directory that exists only if systemd manages this machine. */
    public static final Path SYSTEMD_MARKER = Path.of("/run/systemd/system");

    private StandardPaths() {}
}
