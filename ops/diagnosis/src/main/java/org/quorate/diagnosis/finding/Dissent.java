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
 * A node that says something else than the one that is taken to be right: one with quorum, else one of most, else the one with the highest
 * {@code config_version}.
 */
public record Dissent(Node node, String value, Node model, String modelValue) {
    /** @param question empty for a node that cannot tell */
    public static List<Dissent> among(List<Node> nodes, Function<Node, String> question) {
        return among(nodes, question, _ -> true);
    }

    /** @param mayBeRight whether an answer can be the model's, however many give it */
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

    /** Of two, the file that was touched last is the suspect. */
    private static long changedMs(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? Long.MAX_VALUE : conf.changedMs();
    }

    /** About keys of corosync.conf, where no earlier check has blamed that. */
    public static List<Dissent> aboutConf(Examination exam, Function<Settings, String> question) {
        List<Node> sound = exam.nodes().stream()
                .filter(node -> !node.facts().written().nodes().isEmpty() && !exam.isExplained(Subject.conf(node.id())))
                .toList();
        return among(sound, node -> question.apply(node.facts().written()));
    }

    /** Reports it as the fault of the node's file, which is to be replaced. */
    public Draft blameConf(Examination exam, String what) {
        Conf conf = Objects.requireNonNull(node.facts().conf());
        Draft draft = exam.reportCause(node, node + " has another " + what + " in its corosync.conf than " + model)
                .because(node.name() + " has " + value + ", " + model.name() + " has " + modelValue)
                .because("its file was changed at " + exam.when(node, conf.changedMs()))
                .explains(Subject.conf(node.id()));
        draft.remedy(
                "Give it the file of " + model.name() + ".", exam.commands().takeConf(node, model));
        return draft;
    }
}
