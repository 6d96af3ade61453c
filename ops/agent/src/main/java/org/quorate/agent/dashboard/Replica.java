package org.quorate.agent.dashboard;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Tree;

/**
 * The state of one node's copy of the cluster file system. An unknown number is -1.
 *
 * @param groups how many of the two pmxcfs process groups the node is in, as seen by the main partition
 * @param confVersion the config_version of /etc/pve/corosync.conf
 */
record Replica(String node, NodeCard.Part mount, long groups, long confVersion, long databaseBytes, long journalBytes) {
    /** Returns the state of each node's copy. The list is empty in a cluster without pmxcfs. */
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
