package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * Something that happened on a node.
 *
 * @param atMs by that node's clock, since 1970
 * @param node the other node, unsigned; 0 if it is about none
 * @param link -1 if it is about none
 * @param amount see {@link Kind}
 * @param joined of a ring
 * @param cause of a ring: {@code start}, {@code join}, {@code leave}, {@code gone}, {@code silent}, {@code token-timeout}, {@code failure} (that another node has noticed) or {@code other}
 * @param text see {@link Kind}
 */
public record Event(
        long atMs,
        Kind kind,
        long node,
        int link,
        long amount,
        List<Long> joined,
        List<Long> left,
        String cause,
        String text) {
    /** Where nothing else is said, the text is the log's line. */
    public enum Kind {
        STARTED,
        /** In order. */
        STOPPED,
        /** The text is its id. */
        RING,
        QUORATE,
        NOT_QUORATE,
        LINK_DOWN,
        LINK_UP,
        /** The amount is the link's new data MTU. */
        MTU,
        RELOADED,
        /** The amount is the ms for which the engine was not scheduled. */
        STALLED,
        /** The amount is ms without the token. */
        TOKEN_LATE,
        /** Every ten minutes, of Quorate alone: the amount is the mean rotation in ms. */
        TOKEN_TIMES,
        /** Packets that could not be opened, or came from a wrong address. The text is their source. */
        REJECTED,
        /** Any other warning or error. */
        PROBLEM
    }
}
