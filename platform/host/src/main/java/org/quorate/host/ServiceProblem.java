package org.quorate.host;

/**
 * What keeps a daemon from starting or from doing its work, in its own words.
 *
 * @param code the kind of problem, such as {@code port-in-use}. Programs match it, so it never changes.
 * @param subcode tells apart problems that share a code; empty for most problems, and from an older release
 * @param text one line for the operator, without secrets
 * @param sinceMs when the problem began, in ms since the epoch. A restart that fails with the same code keeps it.
 * @param pid the process that reported it. If another process now runs the service, the problem may be over.
 */
public record ServiceProblem(String code, String subcode, String text, long sinceMs, long pid) {
    public static final String BAD_ARGUMENTS = "bad-arguments";
    public static final String BAD_CONFIGURATION = "bad-configuration";
    public static final String ALREADY_RUNNING = "already-running";
    public static final String NODE_NAME_UNRESOLVED = "node-name-unresolved";
    public static final String DATABASE_DAMAGED = "database-damaged";
    public static final String DATABASE_UNUSABLE = "database-unusable";
    public static final String DATABASE_REPLACED = "database-replaced";
    public static final String DATABASE_BEHIND = "database-behind";
    public static final String CANNOT_WRITE = "cannot-write";
    public static final String DISK_STALLED = "disk-stalled";
    public static final String CANNOT_MOUNT = "cannot-mount";
    public static final String CANNOT_LISTEN = "cannot-listen";
    public static final String STATUS_SERVICE_FAILED = "status-service-failed";
    public static final String BAD_CERTIFICATE = "bad-certificate";
    public static final String COROSYNC_UNREACHABLE = "corosync-unreachable";
    public static final String FOREIGN_CLUSTER = "foreign-cluster";
    public static final String INTERNAL_ERROR = "internal-error";
    public static final String NEWER_FILES_AWAITED = "newer-files-awaited";
    public static final String WITNESS_CANNOT_WRITE = "witness-cannot-write";
    public static final String ALERTS_FAILING = "alerts-failing";

    /** The daemon exits for a reason that has no code of its own. */
    public static final String FAILED = "failed";
}
