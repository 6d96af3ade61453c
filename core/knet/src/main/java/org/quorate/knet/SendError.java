package org.quorate.knet;

/** Why the kernel refused a datagram (spec 10 §5.2). */
public enum SendError {
    /** EMSGSIZE: larger than the interface or the known path allows. */
    MESSAGE_TOO_BIG,
    /** EPERM: a local firewall. */
    NOT_PERMITTED,
    /** ENETUNREACH, ENETDOWN, EHOSTUNREACH: no route. */
    UNREACHABLE,
    /** The socket's buffer and what may wait before it are full. */
    NO_ROOM,
    /** The link has no socket, because it could not be opened. */
    NO_SOCKET,
    /** Anything else; the datagram is lost. */
    OTHER
}
