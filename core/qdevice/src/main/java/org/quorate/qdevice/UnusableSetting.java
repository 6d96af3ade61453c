package org.quorate.qdevice;

/** A setting with which a device or a server cannot run. The message is for the operator. */
public final class UnusableSetting extends Exception {
    public UnusableSetting(String message) {
        super(message);
    }
}
