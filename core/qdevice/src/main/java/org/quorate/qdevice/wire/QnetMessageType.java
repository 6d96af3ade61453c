package org.quorate.qdevice.wire;

import java.util.Locale;

/** The message types of the qnetd protocol (spec 80 §2.2). */
public enum QnetMessageType implements WireCodedEnum {
    PREINIT(0, "Preinit"),
    PREINIT_REPLY(1, "Preinit reply"),
    START_TLS(2, "StartTLS"),
    INIT(3, "Init"),
    INIT_REPLY(4, "Init reply"),
    SERVER_ERROR(5, "Server error"),
    SET_OPTION(6, "Set option"),
    SET_OPTION_REPLY(7, "Set option reply"),
    ECHO_REQUEST(8, "Echo request"),
    ECHO_REPLY(9, "Echo reply"),
    NODE_LIST(10, "Node list"),
    NODE_LIST_REPLY(11, "Node list reply"),
    ASK_FOR_VOTE(12, "Ask for vote"),
    ASK_FOR_VOTE_REPLY(13, "Ask for vote reply"),
    VOTE_INFO(14, "Vote info"),
    VOTE_INFO_REPLY(15, "Vote info reply"),
    HEURISTICS_CHANGE(16, "Heuristics change"),
    HEURISTICS_CHANGE_REPLY(17, "Heuristics change reply");

    private final int code;
    private final String title;

    QnetMessageType(int code, String title) {
        this.code = code;
        this.title = title;
    }

    @Override
    public int code() {
        return code;
    }

    /** Returns the name that log lines use. */
    public String inLog() {
        return title.toLowerCase(Locale.ROOT);
    }

    /** Returns the name that the tools print. */
    @Override
    public String toString() {
        return title;
    }
}
