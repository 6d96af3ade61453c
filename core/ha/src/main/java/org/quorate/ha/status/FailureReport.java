package org.quorate.ha.status;

/**
 * What one node reports against running a host service. It guides the placement, and never proves that the service has stopped.
 *
 * @param count the failures that have not expired; 0 if the node has only an obstacle, such as a lost carrier
 * @param reason the obstacle or the last failure, as a clause
 * @param hasGivenUp whether the node has used up its restarts, so that other nodes are preferred until the failures expire
 * @param isBlocked whether the node has an obstacle or is backing off, so that a move to it would not help
 */
public record FailureReport(int count, String reason, boolean hasGivenUp, boolean isBlocked) {
    /** A service that has worked for this many check intervals has recovered, so its next failure is dealt with at full speed. */
    public static final int STABLE_INTERVALS = 10;

    /** The reason, or its beginning, for a service of which the LRM knows only that it no longer runs. */
    public static final String EXITED = "it has exited";
}
