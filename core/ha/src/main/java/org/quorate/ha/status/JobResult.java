package org.quorate.ha.status;

/**
 * How an LRM's work on one instruction ended (spec 75 §7.5).
 *
 * @param state the state of the service that asked for the work
 * @param cause why a move has failed, or empty
 */
public record JobResult(String sid, String state, int exitCode, String cause) {
    public static final int SUCCESS = 0;
    public static final int FAILURE = 1;
    public static final int WRONG_NODE = 3;
    public static final int UNKNOWN_TYPE = 4;
    public static final int UNKNOWN_COMMAND = 5;
    public static final int UNKNOWN_SERVICE = 7;
    public static final int IGNORED = 8;
    /** Only Quorate has this result: the service does not run, because one of its prerequisites does not. */
    public static final int WAITING = 100;

    /** Only Quorate has this result: a container has not moved, because it could not be stopped. */
    public static final int NOT_STOPPED = 101;

    public static final int NOT_EXECUTED = -1;

    public JobResult(String sid, String state, int exitCode) {
        this(sid, state, exitCode, "");
    }
}
