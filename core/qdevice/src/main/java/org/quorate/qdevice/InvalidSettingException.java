package org.quorate.qdevice;

/** Thrown for a setting with which the QDevice or qnetd cannot run. The message is meant for the operator. */
public final class InvalidSettingException extends Exception {
    public InvalidSettingException(String message) {
        super(message);
    }
}
