package org.quorate.agent.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RingFacts;

/**
 * The observed state of one node's components, each of which depends on the previous one. It names no cause and gives no advice:
 * that is left to the findings.
 *
 * @param problem what is wrong with the first of the worst components; empty if nothing is known to be wrong
 */
record NodeCondition(NodeQueryResult node, StatusLevel level, List<Part> parts, String problem) {
    /**
     * One component of a node.
     *
     * @param state a label of one or two words
     */
    record Part(String name, StatusLevel level, String state) {}

    private record Condition(Part part, String problem) {
        static Condition healthy(String name, String state) {
            return new Condition(new Part(name, StatusLevel.OK, state), "");
        }

        static Condition unknown(String name) {
            return new Condition(new Part(name, StatusLevel.UNKNOWN, "unknown"), "");
        }

        static Condition failed(String name, String state, String problem) {
            return new Condition(new Part(name, StatusLevel.FAILURE, state), problem);
        }
    }

    private static final String MACHINE = "Machine";
    private static final String ENGINE = "corosync";
    private static final String RING = "Membership";
    private static final String NO_QUORUM = "its partition has no quorum";
    static final String FILES = "pmxcfs";

    static List<NodeCondition> all(ClusterFacts facts) {
        return facts.answers().stream().map(node -> of(node, facts)).toList();
    }

    private static NodeCondition of(NodeQueryResult node, ClusterFacts facts) {
        if (facts.isOff(node.id())) {
            return new NodeCondition(
                    node, StatusLevel.OK, List.of(new Part(MACHINE, StatusLevel.NOTE, "off")), "it is off on purpose");
        }
        List<Condition> conditions = Stream.of(
                        machine(node, facts), engine(node, facts), ring(node, facts), files(node, facts))
                .filter(Objects::nonNull)
                .toList();
        Condition worst = conditions.stream()
                .max(Comparator.comparing(each -> each.part.level))
                .orElseThrow();
        return new NodeCondition(
                node, worst.part.level, conditions.stream().map(Condition::part).toList(), worst.problem);
    }

    /** Returns whether the node itself works, and fails only because its partition has no quorum. */
    boolean dependsOnOthers() {
        return problem.equals(NO_QUORUM);
    }

    /** A silent node may be healthy, and have quorum with others, unless a quorate majority is known to be without it. */
    private static boolean isOutOfSight(NodeQueryResult node, ClusterFacts facts) {
        return node.facts() == null
                && !facts.isIn(node.id())
                && facts.mainRing()
                        .filter(ring -> ring.quorate() && ring.hasMajority())
                        .isEmpty();
    }

    private static Condition machine(NodeQueryResult node, ClusterFacts facts) {
        if (node.facts() != null) {
            return Condition.healthy(MACHINE, "reachable");
        }
        if (facts.isIn(node.id())) {
            return new Condition(
                    new Part(MACHINE, StatusLevel.UNKNOWN, "no data"),
                    "it is a member, but cannot be queried: " + node.failure());
        }
        if (isOutOfSight(node, facts)) {
            return new Condition(
                    new Part(MACHINE, StatusLevel.UNKNOWN, "no answer"),
                    "it cannot be reached from " + facts.own().name());
        }
        return Condition.failed(MACHINE, "no answer", "the machine does not answer");
    }

    private static Condition engine(NodeQueryResult node, ClusterFacts facts) {
        NodeFacts told = node.facts();
        if (told == null) {
            return facts.isIn(node.id()) ? Condition.healthy(ENGINE, "running") : Condition.unknown(ENGINE);
        }
        if (told.ring() != null) {
            return Condition.healthy(ENGINE, "running");
        }
        if (told.program(ProcessFacts.ENGINE).filter(ProcessFacts::stopped).isPresent()) {
            return Condition.failed(ENGINE, "paused", "corosync is paused");
        }
        if (!told.unknown().containsKey(NodeFacts.RING) && !facts.isIn(node.id())) {
            return Condition.failed(ENGINE, "not running", "corosync is not running");
        }
        // The cause may be that the querying user lacks the permission.
        return new Condition(
                new Part(
                        ENGINE,
                        facts.mainRing().isEmpty() || facts.isIn(node.id()) ? StatusLevel.UNKNOWN : StatusLevel.FAILURE,
                        "no answer"),
                "corosync does not answer");
    }

    private static Condition ring(NodeQueryResult node, ClusterFacts facts) {
        RingFacts main = facts.mainRing().orElse(null);
        if (main == null || isOutOfSight(node, facts)) {
            return Condition.unknown(RING);
        }
        if (!main.members().contains(node.id())) {
            return Condition.failed(RING, "not a member", "it is not a member of the cluster");
        }
        return main.quorate() ? Condition.healthy(RING, "member") : Condition.failed(RING, "no quorum", NO_QUORUM);
    }

    /** Returns the state of pmxcfs, or {@code null} for a node without it. */
    private static @Nullable Condition files(NodeQueryResult node, ClusterFacts facts) {
        NodeFacts told = node.facts();
        PmxcfsFacts pmxcfsFacts = told == null ? null : told.tree();
        if (pmxcfsFacts == null) {
            List<Long> group = facts.mainRing()
                    .map(ring -> ring.groups().get(RingFacts.TREE_GROUP))
                    .orElse(List.of());
            if (told != null) {
                return told.unknown().containsKey(NodeFacts.TREE) ? Condition.unknown(FILES) : null;
            }
            if (group.isEmpty()) {
                return null;
            }
            if (!facts.isIn(node.id())) {
                return Condition.unknown(FILES);
            }
            return group.contains(node.id()) ? Condition.healthy(FILES, "replicated") : outOfGroup();
        }
        if (pmxcfsFacts.state() == PmxcfsFacts.State.NOT_MOUNTED && facts.isIn(node.id()) && !facts.replicatesFiles()) {
            // A Pacemaker cluster may have pmxcfs installed without using it.
            return null;
        }
        return switch (pmxcfsFacts.state()) {
            case WRITABLE -> isOutOfGroup(node.id(), facts) ? outOfGroup() : Condition.healthy(FILES, "writable");
            case READ_ONLY -> Condition.failed(FILES, "read-only", pmxcfsFacts.mount() + " is read-only");
            case NOT_MOUNTED -> Condition.failed(FILES, "not mounted", pmxcfsFacts.mount() + " is not mounted");
            case STALE ->
                Condition.failed(FILES, "stale mount", pmxcfsFacts.mount() + " is mounted, but pmxcfs has exited");
            case SILENT -> Condition.failed(FILES, "no answer", pmxcfsFacts.mount() + " does not answer");
        };
    }

    private static boolean isOutOfGroup(long id, ClusterFacts facts) {
        return facts.isIn(id)
                && facts.mainRing()
                        .map(ring -> ring.groups().get(RingFacts.TREE_GROUP))
                        .filter(group -> !group.isEmpty() && !group.contains(id))
                        .isPresent();
    }

    private static Condition outOfGroup() {
        return Condition.failed(FILES, "not replicated", "its pmxcfs is not replicating with the cluster");
    }
}
