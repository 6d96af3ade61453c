package org.quorate.management.conf;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * An entry of the node list in corosync.conf.
 *
 * @param id the unsigned node id, or 0 if the list gives none
 * @param addresses the addresses or host names by link number
 */
public record NodelistEntry(String name, int id, int votes, SortedMap<Integer, String> addresses) {
    public NodelistEntry withVotes(int others) {
        return new NodelistEntry(name, id, others, addresses);
    }

    /** Returns the names of the nodes, separated by commas. */
    public static String names(List<NodelistEntry> nodes) {
        return nodes.stream().map(NodelistEntry::name).collect(Collectors.joining(", "));
    }
}
