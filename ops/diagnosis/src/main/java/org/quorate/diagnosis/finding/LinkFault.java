package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;

/**
 * A fault of one link between one node and other nodes.
 *
 * @param node the node that all faulty paths have in common
 * @param others the nodes at the other ends
 * @param evidence one line for each path
 */
public record LinkFault(int link, long node, List<Long> others, List<String> evidence) {
    private static final int MOST_LINES = 4;

    /** One faulty direction of a link, as seen by {@code from}. */
    public record FaultyPath(long from, long to, int link, String evidence) {
        public AffectedComponent component(Part part) {
            return part.between(from, to, link);
        }

        boolean touches(long node) {
            return from == node || to == node;
        }
    }

    /** Reports the paths whose ping results match {@code isBad}, as symptoms of this part. */
    public static void ofEchoes(
            DoctorCheckContext exam,
            Part part,
            Predicate<PingResult> isBad,
            Function<PingResult, String> words,
            Consumer<LinkFault> describe) {
        List<FaultyPath> ways = new ArrayList<>();
        for (RespondingNode node : exam.nodes()) {
            node.facts().echoes().stream()
                    .filter(isBad)
                    .forEach(pingResult -> ways.add(new FaultyPath(
                            node.id(),
                            pingResult.node(),
                            pingResult.link(),
                            "from " + node.name() + " to " + exam.cluster().title(pingResult.node()) + ": "
                                    + words.apply(pingResult))));
        }
        exam.reportTogether(
                ways,
                path -> Observation.symptom(path.component(part)),
                paths -> group(exam, paths).forEach(describe));
    }

    /** Reports a likely reason why this part of the paths fails. */
    public static void infer(DoctorCheckContext exam, Part part, List<FaultyPath> bad, Consumer<LinkFault> describe) {
        exam.reportTogether(
                bad,
                path -> Observation.inference(path.component(part)),
                paths -> group(exam, paths).forEach(describe));
    }

    /**
     * Groups faulty paths, blaming as few nodes as possible. Between two nodes, the one whose interface has counted more
     * errors is blamed, and otherwise the remote one.
     */
    public static List<LinkFault> group(DoctorCheckContext exam, List<FaultyPath> bad) {
        List<FaultyPath> left = new ArrayList<>(bad);
        List<LinkFault> troubles = new ArrayList<>();
        while (!left.isEmpty()) {
            int link = left.getFirst().link;
            List<FaultyPath> ofLink =
                    left.stream().filter(faultyPath -> faultyPath.link == link).toList();
            long node = ofLink.stream()
                    .flatMap(faultyPath -> Stream.of(faultyPath.to, faultyPath.from))
                    .distinct()
                    .max(Comparator.<Long>comparingLong(id -> ofLink.stream()
                                    .filter(faultyPath -> faultyPath.touches(id))
                                    .count())
                            .thenComparingLong(id -> stack(exam, id, link).stream()
                                    .mapToLong(Device::errors)
                                    .sum()))
                    .orElseThrow();
            List<FaultyPath> its = ofLink.stream()
                    .filter(faultyPath -> faultyPath.touches(node))
                    .toList();
            troubles.add(new LinkFault(
                    link,
                    node,
                    its.stream()
                            .map(faultyPath -> faultyPath.from == node ? faultyPath.to : faultyPath.from)
                            .distinct()
                            .sorted()
                            .toList(),
                    its.stream().map(FaultyPath::evidence).limit(MOST_LINES).toList()));
            left.removeAll(its);
        }
        return troubles;
    }

    private static List<Device> stack(DoctorCheckContext exam, long node, int link) {
        return exam.cluster()
                .node(node)
                .map(RespondingNode::facts)
                .flatMap(facts ->
                        facts.adapter(link).map(each -> NetworkFacts.of(facts).stack(each.name())))
                .orElse(List.of());
    }

    /** Returns a line for each of the blamed node's devices on this link that has counted errors. */
    public List<String> errorCounters(DoctorCheckContext exam) {
        return stack(exam, node, link).stream()
                .filter(device -> device.errors() > 0)
                .map(device -> device.name() + " on " + exam.cluster().title(node) + " has counted "
                        + TextFormatting.count(device.errors(), "error"))
                .toList();
    }

    /** Returns a description such as {@code link 1 between pve3 (node 3) and pve1 (node 1)}. */
    public String title(ClusterFacts cluster) {
        return "link " + link + " between " + cluster.title(node) + " and "
                + (others.size() > 2
                        ? others.size() + " other nodes"
                        : String.join(", ", others.stream().map(cluster::title).toList()));
    }

    /** Reports the fault with a headline that starts with its {@link #title}. */
    public FindingBuilder report(DoctorCheckContext exam, String what) {
        return reportAs(exam, title(exam.cluster()) + ' ' + what);
    }

    /** Reports the fault as a warning, or as a failure if it may be why one of its nodes is out of the membership. */
    public FindingBuilder reportAs(DoctorCheckContext exam, String headline) {
        FindingBuilder finding = exam.report(Severity.WARNING, node, headline).because(evidence);
        LinkCause.mayCutOff(exam, finding, Stream.concat(Stream.of(node), others.stream()));
        others.forEach(other -> finding.explains(AffectedComponent.path(node, other, link)));
        return finding;
    }

    /**
     * Returns a command that shows the statistics of the interface on the blamed node, or on the local node if the
     * blamed one did not answer.
     */
    public FixStep statisticsCommand(DoctorCheckContext exam) {
        RespondingNode at = exam.cluster().node(node).orElse(exam.cluster().own());
        return read(at.facts()
                        .adapter(link)
                        .map(each -> "ip -s -s link show dev " + TextFormatting.quoted(each.name()))
                        .orElse("ip -s link"))
                .on(at.id());
    }
}
