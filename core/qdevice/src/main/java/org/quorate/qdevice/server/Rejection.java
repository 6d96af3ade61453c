package org.quorate.qdevice.server;

import org.quorate.qdevice.wire.ReplyError;

/** Thrown for a request that is answered with an error. The message is meant for the log. */
final class Rejection extends Exception {
    final ReplyError error;

    Rejection(ReplyError error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    static void unless(boolean holds, ReplyError error, String message) throws Rejection {
        if (!holds) {
            throw new Rejection(error, message);
        }
    }
}
