package org.quorate.client;

/** Provides administrative operations on a node (corosync's cfg service). */
public interface Administration {
    /**
     * Returns the state of the links from the local node to the given node.
     *
     * @throws RequestRefusedException with {@code FAILED_OPERATION} if no such node is configured
     */
    PeerLinks links(int nodeId);

    /** Makes all nodes of the ring reload their corosync.conf. */
    void reload();

    /** Makes the local node reopen its log files. */
    void reopenLogs();

    /**
     * Makes the daemon on a node of the ring exit.
     *
     * @param reason the text that the node logs, up to 255 bytes
     * @throws RequestRefusedException with {@code NOT_EXIST} if the node is not in the ring
     */
    void kill(int nodeId, String reason);

    /**
     * Asks the local node to leave the ring and exit. Programs that have registered for shutdown notifications may veto
     * this.
     *
     * @param force whether to shut down even if a program objects
     * @return whether the node shuts down; {@code false} if a program objected or did not answer in time
     */
    boolean shutDown(boolean force);
}
