package org.quorate.qdevice.wire;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An entry of a node list.
 *
 * @param dataCenter the data center ID, or 0 for none
 * @param state 1 for member, 2 for dead, 3 for leaving, or 0 if the list has no states
 */
public record QnetNodeListEntry(int id, int dataCenter, int state) {
    public static QnetNodeListEntry of(int id) {
        return new QnetNodeListEntry(id, 0, 0);
    }

    public static Set<Integer> ids(List<QnetNodeListEntry> nodes) {
        return nodes.stream().map(QnetNodeListEntry::id).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Formats a list as the tools print it. */
    public static String text(List<QnetNodeListEntry> nodes) {
        return nodes.stream()
                .map(node -> Integer.toUnsignedString(node.id)
                        + (node.dataCenter == 0 ? "" : " (" + Integer.toUnsignedString(node.dataCenter) + ')'))
                .collect(Collectors.joining(", "));
    }
}
