package org.quorate.management.conf;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A node as the node list has it.
 *
 * @param id unsigned; 0 if the list gives none
 * @param addresses or names, by link
 */
public record ListedNode(String name, int id, int votes, SortedMap<Integer, String> addresses) {
    public ListedNode withVotes(int others) {
        return new ListedNode(name, id, others, addresses);
    }

    /** With commas between them. */
    public static String names(List<ListedNode> nodes) {
        return nodes.stream().map(ListedNode::name).collect(Collectors.joining(", "));
    }
}
