package org.quorate.ha.status;

import java.util.SortedMap;
import java.util.SortedSet;
import org.quorate.ha.StatusVersion;

/**
 * What a node knows apart from the files. It reaches the master through lrm_status, also when no heartbeat does.
 *
 * @param newest the newest version of manager_status that the node has heard of
 * @param expired by node id, for how many milliseconds its guard had granted no lease, at a moment when it knew of that version
 * @param inventoryTerm the term of the rebuild that the inventory answers, or 0
 * @param inventory the managed services that run on the node
 * @param isSettled whether the LRM has no reason to fear that a rejoining node has rolled the files back
 */
public record NodeObservation(
        StatusVersion newest,
        SortedMap<Integer, Long> expired,
        long inventoryTerm,
        SortedSet<String> inventory,
        boolean isSettled) {}
