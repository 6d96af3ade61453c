package org.quorate.management.api;

/** Who may make a request. Root may make every request. */
public enum AccessLevel {
    ROOT,
    /** A user or an API token with the role that changes HA. */
    HA_OPERATOR,
    /** A user or an API token that may read everything. */
    AUDITOR,
    /** The holder of a join token. */
    INVITED,
    LOGGED_IN,
    /** No login is needed, because the request authenticates itself. */
    ANYBODY
}
