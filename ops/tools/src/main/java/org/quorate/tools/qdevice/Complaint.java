package org.quorate.tools.qdevice;

/** Makes a tool exit with the message and the status that corosync-qdevice's tools use. */
final class Complaint extends Exception {
    final int status;

    Complaint(int status, String message) {
        super(message);
        this.status = status;
    }

    static void unless(boolean holds, int status, String message) throws Complaint {
        if (!holds) {
            throw new Complaint(status, message);
        }
    }
}
