package org.quorate.ha.status;

import java.util.Collections;
import java.util.SortedSet;

/**
 * The services that run on a node although manager_status gives them to another. That happens when the files of a partition without a
 * majority lose against those of the other side, and a recovery is forgotten with them.
 *
 * @param check changes with every look for such services
 */
public record StrayReport(long check, SortedSet<String> sids) {
    public static final StrayReport NONE = new StrayReport(0, Collections.emptySortedSet());
}
