package org.quorate.qdevice.wire;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An entry of a node list.
 *
 * @param dataCenter 0 for none
 * @param state 1 member, 2 dead, 3 leaving; 0 where the list tells none
 */
public record NodeInfo(int id, int dataCenter, int state) {
    public static NodeInfo of(int id) {
        return new NodeInfo(id, 0, 0);
    }

    public static Set<Integer> ids(List<NodeInfo> nodes) {
        return nodes.stream().map(NodeInfo::id).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** As the tools print a list. */
    public static String text(List<NodeInfo> nodes) {
        return nodes.stream()
                .map(node -> Integer.toUnsignedString(node.id)
                        + (node.dataCenter == 0 ? "" : " (" + Integer.toUnsignedString(node.dataCenter) + ')'))
                .collect(Collectors.joining(", "));
    }
}
