package org.quorate.client;

/** Reads and sets the votes from which quorum is calculated (corosync's votequorum service). */
public interface Votes {
    /** Returns the vote information about the local node. */
    VoteInfo local();

    /**
     * Returns the vote information about a node, as the local node sees it.
     *
     * @param nodeId the unsigned node ID
     * @throws IllegalArgumentException if the ID is 0
     * @throws RequestRefusedException with {@code NOT_EXIST} if no such node is known
     */
    VoteInfo of(int nodeId);

    /**
     * Sets the expected votes of the whole cluster. Lowering them on an isolated node creates a second quorate
     * partition (split brain).
     *
     * @throws RequestRefusedException with {@code INVALID_PARAM} if more than that many votes are present
     */
    void setExpected(int votes);

    /**
     * Sets the votes of one node.
     *
     * @param nodeId the unsigned node ID, or 0 for the local node
     */
    void set(int nodeId, int votes);
}
