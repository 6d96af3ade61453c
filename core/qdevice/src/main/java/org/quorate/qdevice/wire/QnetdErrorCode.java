package org.quorate.qdevice.wire;

/** The error codes in qnetd's replies (spec 80 §2.4). */
public enum QnetdErrorCode implements WireCodedEnum {
    NONE(0),
    UNSUPPORTED_NEEDED_MESSAGE(1),
    UNSUPPORTED_NEEDED_OPTION(2),
    TLS_REQUIRED(3),
    UNSUPPORTED_MESSAGE(4),
    MESSAGE_TOO_LONG(5),
    PREINIT_REQUIRED(6),
    OPTION_MISSING(7),
    UNEXPECTED_MESSAGE(8),
    UNDECODABLE(9),
    INTERNAL(10),
    INIT_REQUIRED(11),
    UNSUPPORTED_ALGORITHM(12),
    INVALID_HEARTBEAT(13),
    UNSUPPORTED_BY_ALGORITHM(14),
    TIE_BREAKER_DIFFERS(15),
    ALGORITHM_DIFFERS(16),
    DUPLICATE_NODE_ID(17),
    INVALID_CONFIG_LIST(18),
    INVALID_MEMBERSHIP_LIST(19);

    private final int code;

    QnetdErrorCode(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
