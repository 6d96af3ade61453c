package org.quorate.services.cpg;

/** Defines the reasons why a process appears in a list of a configuration change (spec 30 §3.5). */
public final class CpgChangeReason {
    /** The value for entries of the member list. */
    public static final int UNDEFINED = 0;

    public static final int JOIN = 1;
    public static final int LEAVE = 2;
    /** The process's node left the configuration. */
    public static final int NODE_DOWN = 3;
    /** The process's node joined or rejoined the configuration. */
    public static final int NODE_UP = 4;
    /** The process exited without leaving the group. */
    public static final int PROCESS_DOWN = 5;

    private CpgChangeReason() {}
}
