package org.quorate.posix.net;

/** Whether a network interface can carry traffic. */
public enum LinkState {
    /** It is administratively down. */
    DOWN,
    /** It is up, but has no carrier or is not operational yet. */
    NO_CARRIER,
    RUNNING;

    private static final int IFF_UP = 0x1;
    private static final int IFF_RUNNING = 0x40;
    private static final int IFF_LOWER_UP = 0x10000;

    static LinkState ofFlags(int flags) {
        if ((flags & IFF_UP) == 0) {
            return DOWN;
        }
        // IFF_RUNNING can lag a second behind the carrier.
        return (flags & IFF_RUNNING) != 0 && (flags & IFF_LOWER_UP) != 0 ? RUNNING : NO_CARRIER;
    }
}
