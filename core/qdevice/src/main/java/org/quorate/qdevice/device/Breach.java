package org.quorate.qdevice.device;

import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;

/** The reason why the QDevice closes its connection to qnetd (spec 80 §4.4). The message is meant for the log. */
final class Breach extends Exception {
    /** Whether the error is permanent, so that a new connection would fail in the same way. */
    final boolean isLasting;

    Breach(String message, boolean isLasting) {
        super(message, null, false, false);
        this.isLasting = isLasting;
    }

    static void unless(boolean holds, String message) throws Breach {
        if (!holds) {
            throw new Breach(message, true);
        }
    }

    static void unlessItHas(Options reply, Option... needed) throws Breach {
        unless(reply.has(needed), "Received message without required options. Disconnecting from server");
    }
}
