package org.quorate.diagnosis.finding;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/** One run of the checks: the facts that they examine, and the findings that they have reported so far. */
public final class DoctorCheckContext {
    private final ClusterFacts cluster;
    private final boolean everyNodeMustAnswer;
    private final ZoneId zone;
    private final List<RespondingNode> nodes;
    private final List<FindingBuilder> drafts = new ArrayList<>();
    private final Set<AffectedComponent> explained = new HashSet<>();
    /**
     * The subjects that the current check has explained. They are kept apart so that a check does not suppress its own
     * findings.
     */
    private final Set<AffectedComponent> explainedNow = new HashSet<>();

    private @Nullable HealthCheck running;

    /**
     * Starts a run.
     *
     * @param zone the time zone in which times are shown
     */
    public DoctorCheckContext(ClusterFacts cluster, boolean everyNodeMustAnswer, ZoneId zone) {
        this.cluster = cluster;
        this.everyNodeMustAnswer = everyNodeMustAnswer;
        this.zone = zone;
        this.nodes = cluster.nodes();
    }

    public void run(HealthCheck check) {
        running = check;
        try {
            check.examine(this);
        } finally {
            explained.addAll(explainedNow);
            explainedNow.clear();
        }
    }

    /** Returns the findings, most urgent first. */
    public List<Finding> findings() {
        Optional<HaCommandReview> review = HaOverview.of(cluster).map(HaCommandReview::new);
        return drafts.stream()
                .map(FindingBuilder::finish)
                .map(finding -> review.map(ha -> ha.apply(finding)).orElse(finding))
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    public ClusterFacts cluster() {
        return cluster;
    }

    /** Returns the nodes that answered. */
    public List<RespondingNode> nodes() {
        return nodes;
    }

    public boolean everyNodeMustAnswer() {
        return everyNodeMustAnswer;
    }

    public FixCommandBuilder commands() {
        return new FixCommandBuilder(cluster);
    }

    public ZoneId zone() {
        return zone;
    }

    /** Formats a time from a node's own clock as the time of day and how long ago it was. */
    public String when(RespondingNode node, long atMs) {
        return TextFormatting.moment(atMs, node.facts().takenMs(), zone);
    }

    /**
     * Starts a finding.
     *
     * @param node the affected node; 0 for the whole cluster
     */
    public FindingBuilder report(Severity severity, long node, String headline) {
        FindingBuilder findingBuilder =
                new FindingBuilder(Objects.requireNonNull(running), severity, node, headline, explainedNow);
        drafts.add(findingBuilder);
        return findingBuilder;
    }

    /**
     * Reports a problem that can keep a node out of the membership. If the node is out, this is a failure that explains
     * its absence. Otherwise it is a warning.
     */
    public FindingBuilder reportCause(RespondingNode node, String headline) {
        return isOut(node.id())
                ? report(Severity.FAILURE, node.id(), headline).explains(AffectedComponent.node(node.id()))
                : report(Severity.WARNING, node.id(), headline);
    }

    /** Returns whether a node is outside the main partition, or is its only member and has no quorum. */
    public boolean isOut(long node) {
        return !cluster.isIn(node)
                || cluster.mainRing()
                        .filter(ring -> !ring.quorate() && ring.members().size() == 1)
                        .isPresent();
    }

    /** Returns whether an earlier check has found the cause of the subject's problem. */
    public boolean isExplained(AffectedComponent component) {
        return explained.contains(component)
                || (component.needsCorosync() && explained.contains(AffectedComponent.node(component.node())));
    }

    /** Returns whether an earlier check has found a cause at either end of a link. */
    public boolean isExplained(long one, long other, int link) {
        return isExplained(AffectedComponent.link(one, link))
                || isExplained(AffectedComponent.link(other, link))
                || isExplained(AffectedComponent.path(one, other, link));
    }

    /**
     * Returns whether the known causes are enough to keep a node out of the main partition: its corosync does not take part, or each of its
     * links to some member has a fault. A fault of one link explains nothing while another link should work.
     */
    public boolean isAbsenceExplained(long node) {
        RingFacts main = cluster.mainRing().orElse(null);
        List<Integer> links = main == null ? List.of() : main.settings().links();
        return isExplained(AffectedComponent.node(node))
                || (main != null
                        && !links.isEmpty()
                        && main.members().stream()
                                .anyMatch(member -> links.stream().allMatch(link -> isExplained(member, node, link))));
    }

    /** Returns whether a cause has been found in the network itself. Only that explains what pings show. */
    public boolean isNetworkExplained(long one, long other, int link) {
        return explained.contains(AffectedComponent.link(one, link))
                || explained.contains(AffectedComponent.link(other, link))
                || explained.contains(AffectedComponent.path(one, other, link));
    }

    /** Records a malfunction with the findings that explain it, so that an acknowledgement of one of them does not cover a later malfunction. */
    public void attribute(String malfunction, List<AffectedComponent> components) {
        drafts.forEach(draft -> draft.addEffect(malfunction, components));
    }

    /** Returns whether a change is in progress on any node, so that the current votes mean little. */
    public boolean isInTransition() {
        return findings().stream().anyMatch(finding -> finding.stage() == DoctorCheckStage.TRANSITION);
    }

    /** Returns whether a failure has already been reported. */
    public boolean hasFailure() {
        return findings().stream().anyMatch(finding -> finding.severity() == Severity.FAILURE);
    }
}
