package org.quorate.diagnosis.finding;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;

/** One run of checks over the facts of a cluster: what they look at, and what they have found. */
public final class Examination {
    private final ClusterFacts cluster;
    private final boolean everyNodeMustAnswer;
    private final ZoneId zone;
    private final List<Node> nodes;
    private final List<Draft> drafts = new ArrayList<>();
    private final Set<Subject> explained = new HashSet<>();
    /** What the check that runs now has explained: that does not silence itself. */
    private final Set<Subject> explainedNow = new HashSet<>();

    private @Nullable Check running;

    /** @param zone in which times are told */
    public Examination(ClusterFacts cluster, boolean everyNodeMustAnswer, ZoneId zone) {
        this.cluster = cluster;
        this.everyNodeMustAnswer = everyNodeMustAnswer;
        this.zone = zone;
        this.nodes = cluster.nodes();
    }

    public void run(Check check) {
        running = check;
        try {
            check.examine(this);
        } finally {
            explained.addAll(explainedNow);
            explainedNow.clear();
        }
    }

    /** The most urgent first. */
    public List<Finding> findings() {
        return drafts.stream()
                .map(Draft::finish)
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    public ClusterFacts cluster() {
        return cluster;
    }

    /** Those that have answered. */
    public List<Node> nodes() {
        return nodes;
    }

    public boolean everyNodeMustAnswer() {
        return everyNodeMustAnswer;
    }

    public Commands commands() {
        return new Commands(cluster);
    }

    public ZoneId zone() {
        return zone;
    }

    /** Of a moment by a node's own clock: the time of day, and how long ago that is. */
    public String when(Node node, long atMs) {
        return Words.moment(atMs, node.facts().takenMs(), zone);
    }

    /** @param node 0 for the cluster */
    public Draft report(Severity severity, long node, String headline) {
        Draft draft = new Draft(Objects.requireNonNull(running), severity, node, headline, explainedNow);
        drafts.add(draft);
        return draft;
    }

    /** What keeps a node out of the ring: a failure that explains its absence if it is out, and a warning while it is in. */
    public Draft reportCause(Node node, String headline) {
        return isOut(node.id())
                ? report(Severity.FAILURE, node.id(), headline).explains(Subject.node(node.id()))
                : report(Severity.WARNING, node.id(), headline);
    }

    /** Whether a node is not in the ring that counts, or is all of it and has no quorum. */
    public boolean isOut(long node) {
        return !cluster.isIn(node)
                || cluster.mainRing()
                        .filter(ring -> !ring.quorate() && ring.members().size() == 1)
                        .isPresent();
    }

    /** Whether an earlier check has found the cause of what is wrong with it. */
    public boolean isExplained(Subject subject) {
        // a wrong file is worth telling whatever else the node has
        return explained.contains(subject)
                || (subject.part() != Subject.Part.CONF && explained.contains(Subject.node(subject.node())));
    }

    /** The same for either end of a link. */
    public boolean isExplained(long one, long other, int link) {
        return isExplained(Subject.link(one, link)) || isExplained(Subject.link(other, link));
    }

    /** Whether something is under way on any node, so that the votes of this moment mean little. */
    public boolean isInTransition() {
        return findings().stream().anyMatch(finding -> finding.stage() == Stage.TRANSITION);
    }

    /** Whether a failure has been found already. */
    public boolean hasFailure() {
        return findings().stream().anyMatch(finding -> finding.severity() == Severity.FAILURE);
    }
}
