package org.quorate.ha.status;

import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The part of lrm_status with which an LRM announces that its node has a guard.
 *
 * @param votes the votes by which the guard counts its lease
 * @param extendedAt changes whenever the LRM extends the lease through the file system
 * @param extensionMillis how long after this write any such extension ends
 * @param isDetached whether the manager has exited and has left its services to the guard
 * @param obstacle why the node does not use a lease, or {@code NONE}
 * @param unreachable the nodes that are in the ring, but whose guards do not answer
 * @param pausableOnSharedStorage for each service with {@code on-isolation freeze} that uses shared storage, that storage
 * @param isVirtual whether a hypervisor can stop the node's clock and its watchdog together
 * @param hasFenceDevice whether the node has a fence device. Readers need not open the file with the passwords to learn that.
 * @param nodeId the node's id, which outlasts a change of its name, or 0 if it is unknown
 */
public record LeaseReport(
        String votes,
        long extendedAt,
        long extensionMillis,
        boolean isDetached,
        LeaseObstacle obstacle,
        SortedSet<String> unreachable,
        SortedMap<String, String> pausableOnSharedStorage,
        boolean isVirtual,
        boolean hasFenceDevice,
        int nodeId) {}
