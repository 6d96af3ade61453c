package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;

/**
 * A fault of one link between one node and other nodes.
 *
 * @param node the node that all faulty paths have in common
 * @param others the nodes at the other ends
 * @param evidence one line for each path
 */
public record Trouble(int link, long node, List<Long> others, List<String> evidence) {
    private static final int MOST_LINES = 4;

    /** One faulty direction of a link, as seen by {@code from}. */
    public record Way(long from, long to, int link, String evidence) {
        boolean touches(long node) {
            return from == node || to == node;
        }
    }

    /** Returns the faults of the paths whose ping results match {@code isBad}. */
    public static List<Trouble> ofEchoes(Examination exam, Predicate<Echo> isBad, Function<Echo, String> words) {
        List<Way> ways = new ArrayList<>();
        for (Node node : exam.nodes()) {
            node.facts().echoes().stream()
                    .filter(isBad)
                    .forEach(echo -> ways.add(new Way(
                            node.id(),
                            echo.node(),
                            echo.link(),
                            "from " + node.name() + " to " + exam.cluster().title(echo.node()) + ": "
                                    + words.apply(echo))));
        }
        return of(exam, ways);
    }

    /**
     * Groups the faulty paths that have no known cause, blaming as few nodes as possible. Between two nodes, the remote
     * one is blamed.
     */
    public static List<Trouble> of(Examination exam, List<Way> bad) {
        List<Way> left = new ArrayList<>(bad);
        left.removeIf(way -> exam.isExplained(way.from, way.to, way.link));
        List<Trouble> troubles = new ArrayList<>();
        while (!left.isEmpty()) {
            int link = left.getFirst().link;
            List<Way> ofLink = left.stream().filter(way -> way.link == link).toList();
            long node = ofLink.stream()
                    .flatMap(way -> Stream.of(way.to, way.from))
                    .max(Comparator.comparingLong(
                            id -> ofLink.stream().filter(way -> way.touches(id)).count()))
                    .orElseThrow();
            List<Way> its = ofLink.stream().filter(way -> way.touches(node)).toList();
            troubles.add(new Trouble(
                    link,
                    node,
                    its.stream()
                            .map(way -> way.from == node ? way.to : way.from)
                            .distinct()
                            .sorted()
                            .toList(),
                    its.stream().map(Way::evidence).limit(MOST_LINES).toList()));
            left.removeAll(its);
        }
        return troubles;
    }

    /** Returns a description such as {@code link 1 between pve3 (node 3) and pve1 (node 1)}. */
    public String title(ClusterFacts cluster) {
        return "link " + link + " between " + cluster.title(node) + " and "
                + (others.size() > 2
                        ? others.size() + " other nodes"
                        : String.join(", ", others.stream().map(cluster::title).toList()));
    }

    /** Reports the fault as a warning, or as a failure if the node is out of the membership. */
    public Draft report(Examination exam, String what) {
        return exam.report(
                        exam.isOut(node) ? Severity.FAILURE : Severity.WARNING,
                        node,
                        title(exam.cluster()) + ' ' + what)
                .because(evidence)
                .explains(Subject.link(node, link));
    }

    /**
     * Returns a command that shows the statistics of the interface on the blamed node, or on the local node if the
     * blamed one did not answer.
     */
    public String look(Examination exam) {
        Node at = exam.cluster().node(node).orElse(exam.cluster().own());
        return exam.commands()
                .on(
                        at.id(),
                        at.facts()
                                .adapter(link)
                                .map(each -> "ip -s -s link show dev " + Words.quoted(each.name()))
                                .orElse("ip -s link"));
    }
}
