package org.quorate.config.error;

/** The kinds of {@link ConfigurationError}. */
public enum ErrorCode {
    // ---- the files and their syntax

    /** A configuration file cannot be opened. */
    FILE_UNREADABLE,
    /** A line is neither a key nor a brace of a section, or the braces do not match. */
    MALFORMED_LINE,
    /** A key and its sections together are too long for the configuration map. */
    PATH_TOO_LONG,
    /** The configuration map does not accept the name of a key. */
    INVALID_KEY_NAME,
    /** A section does not allow this key or subsection. */
    KEY_NOT_ALLOWED,
    /** A section lacks the key that names it. */
    SECTION_INCOMPLETE,
    /** A value does not have the type of its key, or is not one of its allowed values. */
    INVALID_VALUE,
    /** The user or group of a {@code uidgid} section cannot be looked up. */
    UNKNOWN_ACCOUNT,
    /** A {@code uidgid} section has the id 4294967295. */
    RESERVED_ACCOUNT_ID,

    // ---- the process and its machine

    /** A key of the {@code logging} section has an unknown value. The subject is the cmap key. */
    INVALID_LOGGING_VALUE,
    /** There are too many {@code logger_subsys} sections, or the name of one is too long. */
    INVALID_LOG_SUBSYSTEM,
    /** A log file cannot be opened. The subject is its path. */
    LOG_FILE_UNUSABLE,
    /** The state directory cannot be entered. The subject is its path. */
    STATE_DIRECTORY_UNUSABLE,
    /** {@code system.priority} is not a valid nice value. */
    INVALID_PRIORITY,

    // ---- encryption

    /** {@code totem.crypto_model} is unknown. */
    INVALID_CRYPTO_MODEL,
    /** A cipher is configured, but no hash. */
    CIPHER_WITHOUT_HASH,
    /** {@code totem.key} is too short or too long. */
    INVALID_KEY_LENGTH,
    /** The key file cannot be read or is too short. The subject is its path. */
    KEY_FILE_UNUSABLE,
    /** Encryption is configured with the transport udp or udpu. */
    CRYPTO_NEEDS_KNET,

    // ---- the section totem and its links

    /** {@code totem.version} is not 2. */
    INVALID_VERSION,
    /** {@code totem.transport} is unknown. */
    INVALID_TRANSPORT,
    /** {@code totem.link_mode} is unknown. */
    INVALID_LINK_MODE,
    /** A configured or derived value is out of range. The subject is the path of its key. */
    VALUE_OUT_OF_RANGE,
    /** A link has a number above 7. The subject is that number. */
    LINK_NUMBER_TOO_HIGH,
    /** The transport udp or udpu has several links. The subject is their count. */
    LINKS_NEED_KNET,
    /** A link has a {@code knet_transport} other than udp. */
    UNSUPPORTED_KNET_TRANSPORT,
    /** A link has no port. The subject is its number. */
    LINK_WITHOUT_PORT,
    /** A link has a ttl without the transport udp. The subject is its number. */
    TTL_NEEDS_MULTICAST,
    /** A link has a priority without the transport knet. The subject is its number. */
    LINK_PRIORITY_NEEDS_KNET,
    /** A {@code mcastaddr} does not resolve. The subject is its configured text. */
    UNRESOLVED_MULTICAST_ADDRESS,
    /**
     * The multicast address of a link is missing, of the wrong family, or not a multicast address. The subject is the
     * link's number.
     */
    INVALID_MULTICAST_ADDRESS,

    // ---- the node list

    /** No link is configured. */
    NO_INTERFACES,
    /** This machine is not in the node list. */
    LOCAL_NODE_NOT_LISTED,
    /** This machine is in the node list, but has no address there. */
    LOCAL_NODE_WITHOUT_ADDRESS,
    /** A node's address or a {@code bindnetaddr} does not resolve. The subject is its configured text. */
    UNRESOLVED_ADDRESS,
    /** A node has no id, and none can be derived from its address. */
    NODE_ID_MISSING,
    /** A node's id is above the limit of knet. */
    NODE_ID_TOO_HIGH,
    /** Two nodes have the same id. The subject is that id, in decimal. */
    DUPLICATE_NODE_ID,
    /** A node has no name, although there are several links. */
    NODE_NAME_MISSING,
    /** The nodes do not all have the same links. */
    UNEQUAL_LINKS,
    /** A link has both IPv4 and IPv6 addresses. The subject is its number. */
    MIXED_ADDRESS_FAMILIES,

    // ---- quorum

    /** {@code quorum.provider} is unknown. */
    INVALID_QUORUM_PROVIDER,
    /** There is neither a node list nor {@code quorum.expected_votes}. */
    NO_EXPECTED_VOTES,
    /** {@code two_node} is set with more than two nodes. */
    UNSAFE_TWO_NODE,
    /** {@code auto_tie_breaker_node} is a list, and {@code wait_for_all} is not set. */
    UNSAFE_TIE_BREAKER_LIST,
    /** {@code auto_tie_breaker} and {@code last_man_standing} are both set in a cluster with an odd number of votes. */
    TIE_BREAKER_WITH_LAST_MAN_STANDING,
    /** {@code two_node} is set together with a quorum device. */
    TWO_NODE_WITH_DEVICE,
    /** Another option excludes a quorum device. The subject is the path of its key. */
    OPTION_WITH_DEVICE,
    /** {@code quorum.expected_votes} does not fit the votes of the quorum device. */
    EXPECTED_VOTES_WITH_DEVICE,
    /** The votes of the quorum device are not given and cannot be derived. */
    DEVICE_VOTES_MISSING,

    // ---- a running node

    /** A reload changes the addresses or the protocol of a working link. */
    LINK_CHANGED,
    /** A reload changes the id of the running node. */
    LOCAL_NODE_ID_CHANGED,
    /** The node stops during its start for a reason that no key explains. */
    START_FAILED
}
