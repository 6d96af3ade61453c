package org.quorate.base;

/** The result of a client call, with the numbers and names of {@code cs_error_t} (spec 50 §13). */
public enum StatusCode {
    OK(1),
    LIBRARY(2),
    VERSION(3),
    INIT(4),
    TIMEOUT(5),
    TRY_AGAIN(6),
    INVALID_PARAM(7),
    NO_MEMORY(8),
    BAD_HANDLE(9),
    BUSY(10),
    ACCESS(11),
    NOT_EXIST(12),
    NAME_TOO_LONG(13),
    EXIST(14),
    NO_SPACE(15),
    INTERRUPT(16),
    NAME_NOT_FOUND(17),
    NO_RESOURCES(18),
    NOT_SUPPORTED(19),
    BAD_OPERATION(20),
    FAILED_OPERATION(21),
    MESSAGE_ERROR(22),
    QUEUE_FULL(23),
    QUEUE_NOT_AVAILABLE(24),
    BAD_FLAGS(25),
    TOO_BIG(26),
    NO_SECTIONS(27),
    CONTEXT_NOT_FOUND(28),
    TOO_MANY_GROUPS(30),
    SECURITY(100);

    private final int number;

    StatusCode(int number) {
        this.number = number;
    }

    /** Returns the {@code cs_error_t} value that is used on the wire and in the tools' messages. */
    public int number() {
        return number;
    }

    /** Returns corosync's name for this code, for example {@code CS_ERR_NOT_EXIST} or {@code CS_OK}. */
    public String csName() {
        return this == OK ? "CS_OK" : "CS_ERR_" + name();
    }

    /**
     * Returns the code with this number.
     *
     * @throws IllegalArgumentException if there is no such code
     */
    public static StatusCode ofNumber(int number) {
        for (StatusCode code : values()) {
            if (code.number == number) {
                return code;
            }
        }
        throw new IllegalArgumentException("no status code has number " + number);
    }
}
