package org.quorate.tools.qdevice;

/** Makes a tool exit with the message and the status that corosync-qdevice's tools use. */
final class ToolExitException extends Exception {
    final int status;

    ToolExitException(int status, String message) {
        super(message);
        this.status = status;
    }

    static void unless(boolean holds, int status, String message) throws ToolExitException {
        if (!holds) {
            throw new ToolExitException(status, message);
        }
    }
}
