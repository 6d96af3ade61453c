package org.quorate.cli.command;

/** Exit statuses of {@code quorate}; the table for operators is in docs/reference/exit-codes.md. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int ERROR = 1;

    /** The node has no quorum. corosync-quorumtool uses the same status. */
    public static final int NOT_QUORATE = 2;

    /** The command line is invalid. sysexits.h and Pacemaker use the same status. */
    public static final int USAGE = 64;

    /** The cluster works but is degraded, for example because a link is down. */
    public static final int DEGRADED = 100;

    /** The node or cluster to be started is already running. */
    public static final int ALREADY_UP = 101;

    /** A simulated cluster violated an invariant. */
    public static final int BROKEN_PROMISE = 102;

    /**
     * A dangerous action was refused, because there is no terminal for a confirmation and {@code --yes} was not given.
     */
    public static final int NEEDS_CONSENT = 103;

    public static final int TIMEOUT = 124;

    private ExitCode() {}
}
