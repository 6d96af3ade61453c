package org.quorate.diagnosis.fact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that one node has found out at one moment.
 *
 * @param own the node that has asked
 * @param answers of every node in its list, itself too, ascending
 * @param practice {@code null} for real machines; for a cluster of {@code quorate up} what its commands need behind them: {@code --dir DIR}
 *     with a blank in front, or nothing
 */
public record ClusterFacts(
        Node own, List<Answer> answers, @Nullable String practice) {
    public ClusterFacts {
        answers = answers.stream().sorted(Comparator.comparingLong(Answer::id)).toList();
    }

    static String title(long id, String name) {
        return id == 0 ? name : name + " (node " + id + ')';
    }

    /** Those that have answered, ascending. */
    public List<Node> nodes() {
        List<Node> nodes = new ArrayList<>();
        for (Answer answer : answers) {
            if (answer.facts() != null) {
                nodes.add(new Node(answer.id(), answer.name(), answer.facts()));
            }
        }
        return nodes;
    }

    public Optional<Answer> answer(long id) {
        return answers.stream().filter(each -> each.id() == id).findFirst();
    }

    /** If it has answered. */
    public Optional<Node> node(long id) {
        return nodes().stream().filter(each -> each.id() == id).findFirst();
    }

    /** Such as {@code pve2 (node 2)}, also of a node that is not listed. */
    public String title(long id) {
        return answer(id).map(each -> title(id, each.name())).orElse("node " + id);
    }

    /** The ring that counts: one with quorum, else that with most votes. Every node that asks finds the same. */
    public Optional<Ring> mainRing() {
        return Stream.concat(Stream.of(own), nodes().stream())
                .flatMap(node -> Stream.ofNullable(node.facts().ring()))
                .max(Comparator.comparing(Ring::quorate)
                        .thenComparingLong(
                                ring -> ring.votes() == null ? 0 : ring.votes().total())
                        .thenComparingInt(ring -> ring.members().size())
                        .thenComparingLong(
                                ring -> ring.votes() == null ? 0 : ring.votes().expected())
                        .thenComparingLong(ring ->
                                ring.members().isEmpty() ? 0 : -ring.members().getFirst()));
    }

    /** Whether the node is in the {@linkplain #mainRing ring that counts}. */
    public boolean isIn(long id) {
        return mainRing().filter(ring -> ring.members().contains(id)).isPresent();
    }

    /** By the asker's clock, since 1970. */
    public long nowMs() {
        return own.facts().takenMs();
    }
}
