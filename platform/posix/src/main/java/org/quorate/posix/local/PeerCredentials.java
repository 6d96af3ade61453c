package org.quorate.posix.local;

/**
 * The identity of the peer of a Unix socket, as reported by the kernel. SO_PEERCRED gives the effective IDs at the time
 * of connect(), and SCM_CREDENTIALS gives the real IDs of a message's sender.
 *
 * @param pid the process ID, or 0 if the peer is in a PID namespace that is not visible here
 * @param uid the user ID, unsigned
 * @param gid the group ID, unsigned
 */
public record PeerCredentials(int pid, int uid, int gid) {
    /** The credentials of a client that is not connected through a socket. It owns no file. */
    public static final PeerCredentials NOBODY = new PeerCredentials(0, -1, -1);
}
