package org.quorate.cli.command;

/** Exit statuses of {@code quorate}; the table for operators is in docs/reference/exit-codes.md. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int ERROR = 1;

    /** As corosync-quorumtool says it. */
    public static final int NOT_QUORATE = 2;

    /** As sysexits.h and Pacemaker say it. */
    public static final int USAGE = 64;

    /** Works, but something that should be there is not: a link is down. */
    public static final int DEGRADED = 100;

    /** What is to be started runs already. */
    public static final int ALREADY_UP = 101;

    /** In a simulation the cluster did what it must never do. */
    public static final int BROKEN_PROMISE = 102;

    /** A dangerous act was not done, because there is neither a terminal to ask on nor {@code --yes}. */
    public static final int NEEDS_CONSENT = 103;

    public static final int TIMEOUT = 124;

    private ExitCode() {}
}
