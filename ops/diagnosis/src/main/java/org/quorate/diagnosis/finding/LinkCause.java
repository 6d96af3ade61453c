package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;

/** Reports a cause that was observed on one node, and that explains only the paths on which it acts. */
public final class LinkCause {
    private static final int MOST_NAMES = 3;

    private LinkCause() {}

    /** Starts a finding that explains these paths of a node. */
    public static FindingBuilder report(
            DoctorCheckContext exam, RespondingNode node, List<LinkPath> paths, String headline) {
        FindingBuilder finding = start(exam, node.id(), paths, headline);
        paths.forEach(
                path -> finding.explains(AffectedComponent.path(path.from().id(), path.to(), path.link())));
        return finding;
    }

    /** Starts a finding that explains a node's end of a link. */
    public static FindingBuilder report(DoctorCheckContext exam, RespondingNode node, int link, String headline) {
        return mayCutOff(exam, start(exam, node.id(), LinkPath.of(exam, node, link), headline), Stream.of(node.id()))
                .explains(AffectedComponent.link(node.id(), link));
    }

    /** Starts a warning that becomes a failure if one of the paths helps to keep a running node out of the membership. */
    public static FindingBuilder start(DoctorCheckContext exam, long node, List<LinkPath> paths, String headline) {
        return mayCutOff(
                exam,
                exam.report(Severity.WARNING, node, headline),
                paths.stream()
                        .flatMap(path -> path.isBroken() && path.isPeerAlive()
                                ? Stream.of(path.from().id(), path.to())
                                : Stream.of(path.from().id())));
    }

    static FindingBuilder mayCutOff(DoctorCheckContext exam, FindingBuilder finding, Stream<Long> nodes) {
        nodes.distinct().filter(exam::isOut).forEach(finding::mayCutOff);
        return finding;
    }

    /** Names the nodes at the other ends, or counts them if they are many. */
    public static String peers(DoctorCheckContext exam, List<LinkPath> paths) {
        List<String> titles = paths.stream()
                .map(path -> exam.cluster().title(path.to()))
                .distinct()
                .toList();
        return titles.size() > MOST_NAMES ? titles.size() + " other nodes" : TextFormatting.all(titles);
    }

    /** Returns one line for each of the first few paths. */
    public static List<String> evidence(List<LinkPath> paths, Function<LinkPath, String> line) {
        return paths.stream().map(line).distinct().limit(MOST_NAMES).toList();
    }

    /** Reduces an address or a prefix that a node has reported to the characters that one can have. */
    public static String address(String told) {
        return told.replaceAll("[^\\p{XDigit}.:/]", "");
    }
}
