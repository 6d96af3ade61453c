package org.quorate.totem;

/** The reason for entering GATHER, with the number and text that appear in the log (spec 20 §4.6). */
enum GatherReason {
    CONSENSUS_TIMEOUT(0, "consensus timeout"),
    MISSING(1, "MISSING"),
    TOKEN_LOST_IN_OPERATIONAL(2, "The token was lost in the OPERATIONAL state."),
    CONSENSUS_EXPIRED(3, "The consensus timeout expired."),
    TOKEN_LOST_IN_COMMIT(4, "The token was lost in the COMMIT state."),
    TOKEN_LOST_IN_RECOVERY(5, "The token was lost in the RECOVERY state."),
    FAILED_TO_RECEIVE(6, "failed to receive"),
    FOREIGN_MESSAGE_IN_OPERATIONAL(7, "foreign message in operational state"),
    FOREIGN_MESSAGE_IN_GATHER(8, "foreign message in gather state"),
    MERGE_IN_OPERATIONAL(9, "merge during operational state"),
    MERGE_IN_GATHER(10, "merge during gather state"),
    MERGE_IN_JOIN(11, "merge during join"),
    JOIN_IN_OPERATIONAL(12, "join during operational state"),
    JOIN_IN_COMMIT(13, "join during commit state"),
    JOIN_IN_RECOVERY(14, "join during recovery"),
    INTERFACE_CHANGE(15, "interface change"),

    /** This reason and the following ones exist only in Quorate. */
    MEMBER_DEPARTED(16, "a member has crashed or is unresponsive"),
    LEASE_EXPIRED(17, "the quorum lease expired"),
    TENTATIVE_GATHER_UNDONE(18, "the gather after an exit notice was undone"),
    MINORITY_TIMEOUT(19, "this node cannot reach a majority");

    final int number;
    final String text;

    GatherReason(int number, String text) {
        this.number = number;
        this.text = text;
    }
}
