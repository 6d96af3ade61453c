package org.quorate.ha.watchdog;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The bytes that a client sends to watchdog-mux (spec 75 §10.2). For Proxmox's watchdog-mux any bytes are an update. Quorate's
 * also understands {@code @MILLIS} and a newline, which dates the update back to that time of the monotonic clock. A client that is paused
 * between renewing its lock and sending the update therefore gains no time.
 */
public final class WatchdogProtocol {
    static final byte STAMP_START = '@';
    static final byte STAMP_END = '\n';
    static final byte MAGIC_CLOSE = 'V';

    private WatchdogProtocol() {}

    /** Returns an update that counts from this time of the monotonic clock, which is not negative. */
    public static byte[] update(long sinceMillis) {
        return ("@" + sinceMillis + "\n").getBytes(US_ASCII);
    }

    /** Returns what a client sends last if its disconnection is not to reset the node. */
    public static byte[] close() {
        return new byte[] {MAGIC_CLOSE};
    }
}
