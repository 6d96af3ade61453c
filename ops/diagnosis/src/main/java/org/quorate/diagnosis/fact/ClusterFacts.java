package org.quorate.diagnosis.fact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that one node has collected about the cluster at one moment.
 *
 * @param own the local node, which ran the queries
 * @param answers the result for every node in its node list, including itself, sorted by id
 * @param localDirOption {@code null} for real machines; for a local cluster ({@code quorate up}), the suffix that its
 *     commands need: {@code --dir DIR} with a leading space, or an empty string
 */
public record ClusterFacts(
        RespondingNode own,
        List<NodeQueryResult> answers,
        @Nullable String localDirOption) {
    public ClusterFacts {
        List<NodeQueryResult> all = answers;
        answers = all.stream()
                .map(answer -> unlessOfAnother(answer, all))
                .sorted(Comparator.comparingLong(NodeQueryResult::id))
                .toList();
    }

    /** If a node's address leads to the machine of another node, that machine's facts say nothing about it. An answer that is merely passed
     * on is not authenticated, and is reported as such. */
    private static NodeQueryResult unlessOfAnother(NodeQueryResult answer, List<NodeQueryResult> all) {
        NodeFacts facts = answer.facts();
        for (NodeQueryResult other : all) {
            NodeFacts theirs = other.facts();
            if (facts != null
                    && !answer.unproven()
                    && theirs != null
                    && other.id() != answer.id()
                    && facts.host().equals(other.name())
                    && theirs.host().equals(other.name())
                    && !facts.adapters().isEmpty()
                    && addresses(facts).equals(addresses(theirs))) {
                return new NodeQueryResult(
                        answer.id(),
                        answer.name(),
                        null,
                        answer.address(),
                        other.name() + " answers at its address " + answer.address(),
                        0);
            }
        }
        return answer;
    }

    private static List<Map<String, Integer>> addresses(NodeFacts facts) {
        return facts.adapters().stream().map(InterfaceFacts::addresses).toList();
    }

    static String title(long id, String name) {
        return id == 0 ? name : name + " (node " + id + ')';
    }

    /** Returns these facts without those in unproven answers. It remains known that something has answered for such a node. */
    public ClusterFacts proven() {
        return new ClusterFacts(
                own,
                answers.stream()
                        .map(each -> each.unproven()
                                ? new NodeQueryResult(
                                        each.id(),
                                        each.name(),
                                        null,
                                        each.address(),
                                        NodeQueryResult.NOT_PROVEN,
                                        0,
                                        true)
                                : each)
                        .toList(),
                localDirOption);
    }

    /** Returns the nodes that answered, sorted by id. */
    public List<RespondingNode> nodes() {
        List<RespondingNode> nodes = new ArrayList<>();
        for (NodeQueryResult nodeQueryResult : answers) {
            if (nodeQueryResult.facts() != null) {
                nodes.add(new RespondingNode(nodeQueryResult.id(), nodeQueryResult.name(), nodeQueryResult.facts()));
            }
        }
        return nodes;
    }

    public Optional<NodeQueryResult> answer(long id) {
        return answers.stream().filter(each -> each.id() == id).findFirst();
    }

    /** Returns the node with this id, if it answered. */
    public Optional<RespondingNode> node(long id) {
        return nodes().stream().filter(each -> each.id() == id).findFirst();
    }

    /** Returns a display name such as {@code pve2 (node 2)}, or {@code node 2} if the node is not listed. */
    public String title(long id) {
        return answer(id).map(each -> title(id, each.name())).orElse("node " + id);
    }

    /**
     * Returns the main partition: one with quorum, otherwise the one with the most votes. The choice is the same on
     * every node.
     */
    public Optional<RingFacts> mainRing() {
        return Stream.concat(Stream.of(own), nodes().stream())
                .flatMap(node -> Stream.ofNullable(node.facts().ring()))
                // Without a quorum provider, corosync claims quorum and lists no members.
                .filter(ring -> !ring.members().isEmpty())
                .max(Comparator.comparing(RingFacts::quorate)
                        .thenComparingLong(
                                ring -> ring.votes() == null ? 0 : ring.votes().total())
                        .thenComparingInt(ring -> ring.members().size())
                        .thenComparingLong(
                                ring -> ring.votes() == null ? 0 : ring.votes().expected())
                        .thenComparingLong(ring -> -ring.members().getFirst()));
    }

    /** Returns whether the node is in the {@linkplain #mainRing main partition}. */
    public boolean isIn(long id) {
        return mainRing().filter(ring -> ring.members().contains(id)).isPresent();
    }

    /** Returns whether a node is off on purpose: an authenticated member has its mark, and it neither answers nor is a member. */
    public boolean isOff(long id) {
        return answer(id)
                .filter(node -> node.facts() == null && !node.unproven() && !isIn(id))
                .filter(node -> proven().nodes().stream()
                        .anyMatch(member -> member.facts().marksOff(node.name()) && isIn(member.id())))
                .isPresent();
    }

    /** Returns whether the cluster replicates /etc/pve. In a Pacemaker cluster, a pmxcfs that is installed runs on its own. */
    public boolean replicatesFiles() {
        return Stream.concat(Stream.of(own), nodes().stream())
                .map(RespondingNode::facts)
                .anyMatch(facts -> (facts.tree() != null
                                && !facts.tree().settings().nodes().isEmpty())
                        || (facts.ring() != null
                                && !facts.ring()
                                        .groups()
                                        .getOrDefault(RingFacts.TREE_GROUP, List.of())
                                        .isEmpty()));
    }

    /** Returns whether the cluster does without pmxcfs on this node: nothing is replicated, and its service is switched off. */
    public boolean doesWithoutPmxcfs(RespondingNode node) {
        return !replicatesFiles()
                && node.facts().ring() != null
                && node.facts()
                        .unit(SystemdUnitFacts.FILES)
                        .filter(unit -> !unit.enabled() && unit.state().equals("inactive"))
                        .isPresent();
    }

    /**
     * Returns whether a node that is known to be running, or its HA preflight, has missed the deadline. A second query
     * finds its service warmed up.
     */
    public boolean hasLateAnswer() {
        return nodes().stream().anyMatch(node -> PreflightFacts.arePendingOn(node.facts()))
                || answers.stream().anyMatch(this::isRunningButLate);
    }

    /** Returns whether a node has missed the deadline, although it is a member or answers pings. */
    public boolean isRunningButLate(NodeQueryResult answer) {
        return answer.facts() == null
                && answer.isLate()
                && (isIn(answer.id())
                        || own.facts().echoes().stream()
                                .anyMatch(ping -> ping.node() == answer.id() && ping.answered() > 0));
    }

    /** Returns the time of collection by the local clock, in ms since the epoch. */
    public long nowMs() {
        return own.facts().takenMs();
    }
}
