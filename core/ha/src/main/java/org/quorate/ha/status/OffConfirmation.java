package org.quorate.ha.status;

/**
 * The operator's word that a node is powered off. It ends when the node is seen again.
 *
 * @param timestamp the time of the confirmation, in seconds since 1970
 * @param lrmTimestamp the timestamp that the node's lrm_status had then; another one shows that the node has been back
 * @param user who confirmed it
 */
public record OffConfirmation(long timestamp, long lrmTimestamp, String user) {
    public boolean holdsFor(LrmStatus status) {
        return status.timestamp() == lrmTimestamp;
    }
}
