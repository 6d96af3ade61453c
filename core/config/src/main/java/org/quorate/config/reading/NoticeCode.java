package org.quorate.config.reading;

/** The kinds of {@link ConfigurationNotice}. */
public enum NoticeCode {
    /** The line reports an error that makes a start or a reload fail. */
    ERROR,
    /** The line is the last one of {@code corosync -t}. */
    EXIT,
    /** The line is a debug message about reading the file. */
    DEBUG,
    /** A {@code member} section is used together with a node list. */
    MEMBERS_IGNORED,
    /** A {@code member} section is used instead of a node list. */
    MEMBERS_DEPRECATED,
    /** {@code totem.nodeid} is set. */
    TOTEM_NODE_ID_IGNORED,
    /** A {@code bindnetaddr} is used together with a node list. */
    BIND_ADDRESS_IGNORED,
    /** The advice that follows the four warnings above. */
    MIGRATE_TO_NODE_LIST,
    /** One node has a loopback address, and others do not. */
    LOOPBACK_ADDRESS,
    /** A key is misspelled or obsolete. */
    UNKNOWN_KEY,
    /** A section configures a part of corosync that Quorate does not have. */
    UNSUPPORTED_SECTION,
    /** A value cannot be used and is replaced by another. */
    VALUE_REPLACED,
    /** A change takes effect only at the next start. */
    RESTART_NEEDED,
    /** A reload keeps the running logging configuration, because the new one is invalid. */
    LOGGING_UNCHANGED
}
