package org.quorate.ha.status;

import java.util.SortedMap;

/**
 * The operator's word that a node is powered off. It ends when the node is seen again, or when all who would have seen it have
 * booted since.
 *
 * @param timestamp the time of the confirmation, in seconds since 1970
 * @param lrmTimestamp the timestamp that the node's lrm_status had then; another one shows that the node has been back
 * @param user who confirmed it
 * @param observers the boot ids of the nodes that were present, by node; empty if an earlier release wrote the confirmation
 */
public record OffConfirmation(long timestamp, long lrmTimestamp, String user, SortedMap<String, String> observers) {}
