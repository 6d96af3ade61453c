package org.quorate.tools.qdevice;

/** Ends a program with the original's words and status. */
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
