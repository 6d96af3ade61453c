package org.quorate.ha.status;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The services that run on a node although manager_status gives them to another. That happens when the files of a partition without a
 * majority lose against those of the other side, and a recovery is forgotten with them, or when a start has bypassed the manager.
 *
 * @param check changes with every look for such services
 */
public record StrayReport(long check, SortedSet<String> sids) {
    public static final StrayReport NONE = new StrayReport(0, Collections.emptySortedSet());

    /** Returns the node to which each service belongs, but leaves out those that the reporting node has been given since its report. */
    public SortedMap<String, String> owners(String reporter, ManagerStatus status) {
        SortedMap<String, String> owners = new TreeMap<>();
        for (String sid : sids) {
            ServiceEntry entry = status.services.get(sid);
            if (entry != null && !reporter.equals(entry.node) && !reporter.equals(entry.target)) {
                owners.put(sid, entry.node);
            }
        }
        return owners;
    }
}
