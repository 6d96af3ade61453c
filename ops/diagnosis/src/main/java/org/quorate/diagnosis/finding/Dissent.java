package org.quorate.diagnosis.finding;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Settings;

/**
 * A node whose value differs from that of the reference node, {@code model}. The reference is a node with quorum, then
 * one that agrees with the majority, then the one with the highest {@code config_version}.
 */
public record Dissent(Node node, String value, Node model, String modelValue) {
    /**
     * Returns the nodes whose value differs from the reference.
     *
     * @param question returns a node's value, or an empty string if it is unknown
     */
    public static List<Dissent> among(List<Node> nodes, Function<Node, String> question) {
        return among(nodes, question, _ -> true);
    }

    /**
     * Returns the nodes whose value differs from the reference.
     *
     * @param mayBeRight whether a value is eligible as the reference, regardless of how many nodes have it
     */
    public static List<Dissent> among(List<Node> nodes, Function<Node, String> question, Predicate<String> mayBeRight) {
        Map<Long, String> answers = new HashMap<>();
        nodes.forEach(node -> answers.put(node.id(), question.apply(node)));
        List<Node> telling = nodes.stream()
                .filter(node -> !"".equals(answers.get(node.id())))
                .toList();
        Function<Node, String> answer = node -> Objects.requireNonNull(answers.get(node.id()));
        Optional<Node> model = telling.stream()
                .filter(node -> mayBeRight.test(answer.apply(node)))
                .max(Comparator.<Node, Boolean>comparing(node -> node.facts().isQuorate())
                        .thenComparingLong(node -> Collections.frequency(answers.values(), answer.apply(node)))
                        .thenComparingLong(node -> node.facts().written().version())
                        .thenComparingLong(node -> -changedMs(node)));
        return model.stream()
                .flatMap(right -> telling.stream()
                        .filter(node -> !answer.apply(node).equals(answer.apply(right)))
                        .map(node -> new Dissent(node, answer.apply(node), right, answer.apply(right))))
                .toList();
    }

    /**
     * Returns when the node's corosync.conf was last changed. In a tie, the more recently changed file is the suspect.
     */
    private static long changedMs(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? Long.MAX_VALUE : conf.changedMs();
    }

    /** Compares a value from corosync.conf among the nodes whose file no earlier check has blamed. */
    public static List<Dissent> aboutConf(Examination exam, Function<Settings, String> question) {
        List<Node> sound = exam.nodes().stream()
                .filter(node -> !node.facts().written().nodes().isEmpty() && !exam.isExplained(Subject.conf(node.id())))
                .toList();
        return among(sound, node -> question.apply(node.facts().written()));
    }

    /** Reports the mismatch as a fault in the node's corosync.conf, and advises replacing the file. */
    public Draft blameConf(Examination exam, String what) {
        Conf conf = Objects.requireNonNull(node.facts().conf());
        Draft draft = exam.reportCause(node, node + " has a different " + what + " in its corosync.conf than " + model)
                .because(node.name() + " has " + value + ", " + model.name() + " has " + modelValue)
                .because("its file was changed at " + exam.when(node, conf.changedMs()))
                .explains(Subject.conf(node.id()));
        draft.remedy(
                "Copy corosync.conf from " + model.name() + ".", exam.commands().takeConf(node, model));
        return draft;
    }
}
