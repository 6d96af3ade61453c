package org.quorate.agent.dashboard;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Tree;

/**
 * One node's copy of the cluster file system. A number that is not known is -1.
 *
 * @param groups in how many of the file system's two groups the ring that counts has the node
 * @param confVersion of the corosync.conf in the tree
 */
record Replica(String node, NodeCard.Part mount, long groups, long confVersion, long databaseBytes, long journalBytes) {
    /** None in a cluster without the file system. */
    static List<Replica> all(ClusterFacts facts, List<NodeCard> nodes) {
        return nodes.stream()
                .flatMap(node -> node.parts().stream()
                        .filter(part -> part.name().equals(NodeCard.FILES))
                        .map(mount -> of(node, mount, facts)))
                .toList();
    }

    private static Replica of(NodeCard node, NodeCard.Part mount, ClusterFacts facts) {
        Optional<Tree> tree = facts.node(node.id()).map(each -> each.facts().tree());
        long groups = facts.mainRing()
                .filter(ring -> !ring.groups().isEmpty())
                .map(ring -> Stream.of(Ring.TREE_GROUP, Ring.STATUS_GROUP)
                        .filter(group ->
                                ring.groups().getOrDefault(group, List.of()).contains(node.id()))
                        .count())
                .orElse(-1L);
        return new Replica(
                node.name(),
                mount,
                groups,
                tree.map(each -> each.settings().version())
                        .filter(version -> version > 0)
                        .orElse(-1L),
                tree.map(Tree::databaseBytes).orElse(-1L),
                tree.map(Tree::journalBytes).orElse(-1L));
    }
}
