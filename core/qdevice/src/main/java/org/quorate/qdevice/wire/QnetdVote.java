package org.quorate.qdevice.wire;

/** The answers that qnetd gives to a node (spec 80 §6.1). */
public enum QnetdVote implements WireCodedEnum {
    ACK(1, "ACK"),
    NACK(2, "NACK"),
    ASK_LATER(3, "Ask later"),
    WAIT_FOR_REPLY(4, "Wait for reply"),
    NO_CHANGE(5, "No change");

    private final int code;
    private final String title;

    QnetdVote(int code, String title) {
        this.code = code;
        this.title = title;
    }

    @Override
    public int code() {
        return code;
    }

    public static QnetdVote of(boolean isGranted) {
        return isGranted ? ACK : NACK;
    }

    public boolean isDecision() {
        return this == ACK || this == NACK;
    }

    /** Returns the name that the tools print. */
    @Override
    public String toString() {
        return title;
    }
}
