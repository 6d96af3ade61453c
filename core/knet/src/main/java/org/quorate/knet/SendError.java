package org.quorate.knet;

/** The reason why the kernel refused a datagram (spec 10 §5.2). */
public enum SendError {
    /** The datagram is larger than the interface or the known path allows (EMSGSIZE). */
    MESSAGE_TOO_BIG,
    /** A local firewall blocked the datagram (EPERM). */
    NOT_PERMITTED,
    /** There is no route to the destination (ENETUNREACH, ENETDOWN, EHOSTUNREACH). */
    UNREACHABLE,
    /** The socket's buffer and the queue in front of it are both full. */
    NO_ROOM,
    /** The link has no socket, because it could not be opened. */
    NO_SOCKET,
    /** The datagram was lost because of any other error. */
    OTHER
}
