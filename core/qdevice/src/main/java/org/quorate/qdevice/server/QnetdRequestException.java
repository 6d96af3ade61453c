package org.quorate.qdevice.server;

import org.quorate.qdevice.wire.QnetdErrorCode;

/** Thrown for a request that is answered with an error. The message is meant for the log. */
final class QnetdRequestException extends Exception {
    final QnetdErrorCode error;

    QnetdRequestException(QnetdErrorCode error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    static void unless(boolean holds, QnetdErrorCode error, String message) throws QnetdRequestException {
        if (!holds) {
            throw new QnetdRequestException(error, message);
        }
    }
}
