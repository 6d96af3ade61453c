package org.quorate.base;

/**
 * A period in which qnetd has granted its vote to this node without a break. The QDevice reports it to the HA manager, because the quorum
 * does not show a break: a node whose ring stalls stays quorate, even while the other side has the vote.
 *
 * @param id changes with each denial, lost connection and restart of the QDevice
 * @param uncontestedMillis for how long the period had lasted when the node entered a ring with which another partition can compete; it
 *     is {@link Long#MAX_VALUE} in any other ring
 */
public record VoteTenure(long id, long uncontestedMillis) {
    /** The id while qnetd denies the vote or does not answer. */
    public static final long NOT_GRANTED = 0;

    /** The vote is not granted, or the QDevice reports nothing. */
    public static final VoteTenure NONE = new VoteTenure(NOT_GRANTED, 0);

    public boolean isContested() {
        return uncontestedMillis != Long.MAX_VALUE;
    }
}
