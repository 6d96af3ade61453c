package org.quorate.config.audit;

import java.util.List;

/** The kinds of {@link ConfigurationWarning}. */
enum WarningCode {
    NO_AUTHENTICATION,
    NO_ENCRYPTION,
    KEY_BESIDE_KEY_FILE,
    NODE_WITHOUT_ADDRESS,
    NODE_LIST,
    CONSENSUS_BELOW_TOKEN,
    RETRANSMIT_NOT_BELOW_TOKEN,
    NO_QUORUM_PROVIDER,
    EXPECTED_VOTES_DIFFER,
    TWO_VOTES,
    EVEN_VOTES,
    TIE_BREAKER_NODE_IGNORED,
    TWO_NODE_WITH_MORE_NODES,
    TWO_NODE_WITHOUT_WAIT_FOR_ALL,
    TWO_NODE_NEEDS_FENCING,
    TWO_NODE_IGNORED,
    TIE_BREAKER_WITH_ODD_VOTES,
    TIE_BREAKER_NOT_ONE_NODE,
    DEVICE_WITHOUT_MODEL,
    RING_NUMBER,
    OBSOLETE_KEY,
    UNKNOWN_KEY,
    IGNORED_KEY,
    DUPLICATE_KEY,
    UNKNOWN_WORD,
    KEY_OF_OTHER_TRANSPORT,
    PUNCTUATION_IN_VALUE,
    UNSUPPORTED_DEVICE_MODEL,
    INVALID_DEVICE_VALUE,
    UNUSUAL_ADDRESS,
    OF_DAEMON;

    /**
     * Creates a warning of this kind.
     *
     * @param values the values that distinguish warnings of this kind; never a line number or a position in the node
     *     list
     */
    ConfigurationWarning with(Object... values) {
        return new ConfigurationWarning(this, List.of(values));
    }
}
