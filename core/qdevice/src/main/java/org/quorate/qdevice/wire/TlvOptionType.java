package org.quorate.qdevice.wire;

import java.util.EnumSet;

/**
 * The TLV options that a message can contain (spec 80 §2.3). Each has a number, a length in bytes (0 for any length),
 * and a range for its first byte.
 */
public enum TlvOptionType implements WireCodedEnum {
    SEQUENCE(0, 4),
    CLUSTER_NAME(1, 0),
    TLS(2, 1, 0, 2),
    CLIENT_CERTIFICATE_REQUIRED(3, 1),
    SUPPORTED_MESSAGES(4, 0),
    SUPPORTED_OPTIONS(5, 0),
    ERROR(6, 2),
    MAX_REQUEST_BYTES(7, 4),
    MAX_REPLY_BYTES(8, 4),
    NODE_ID(9, 4),
    SUPPORTED_ALGORITHMS(10, 0),
    ALGORITHM(11, 2),
    HEARTBEAT(12, 4),
    RING_ID(13, 12),
    CONFIG_VERSION(14, 8),
    DATA_CENTER(15, 4),
    NODE_STATE(16, 1, 1, 3),
    NODE_INFO(17, 0),
    LIST_KIND(18, 1, 0, 3),
    VOTE(19, 1, 1, 5),
    QUORATE(20, 1, 0, 1),
    TIE_BREAKER(21, 5, 1, 3),
    HEURISTICS(22, 1, 1, 2),
    KEEP_ACTIVE(23, 1, 0, 1),

    /** This option and the next are Quorate's own. They travel in Echo messages, which any other qnetd returns unchanged. */
    WITNESS_REQUEST(0x5101, 0),
    WITNESS_RECORD(0x5102, 0);

    final int bytes;
    private final int code;
    private final int least;
    private final int most;

    TlvOptionType(int code, int bytes) {
        this(code, bytes, Byte.MIN_VALUE, Byte.MAX_VALUE);
    }

    TlvOptionType(int code, int bytes, int least, int most) {
        this.code = code;
        this.bytes = bytes;
        this.least = least;
        this.most = most;
    }

    /** Returns the options that are announced as supported. */
    public static TlvOptionType[] ofCorosync() {
        return EnumSet.range(SEQUENCE, KEEP_ACTIVE).toArray(TlvOptionType[]::new);
    }

    @Override
    public int code() {
        return code;
    }

    boolean allowsLength(int length) {
        return switch (this) {
            case SUPPORTED_MESSAGES, SUPPORTED_OPTIONS, SUPPORTED_ALGORITHMS -> length % Short.BYTES == 0;
            default -> bytes == 0 || length == bytes;
        };
    }

    boolean allowsValue(byte[] value) {
        return bytes == 0 || (value[0] >= least && value[0] <= most);
    }
}
