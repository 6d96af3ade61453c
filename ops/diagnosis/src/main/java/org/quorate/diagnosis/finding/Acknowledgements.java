package org.quorate.diagnosis.finding;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Acknowledgement;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;

/** The acknowledgements of all nodes, which turn the warnings that they cover into notes. */
public final class Acknowledgements {
    /** The finding that a node cannot be queried. Its evidence is the error of the last attempt, which depends on who asks and how. */
    public static final String NODE_NOT_QUERIED = "QR-NODE-010";

    /** An acknowledgement, and the node that stores it. */
    public record Stored(Acknowledgement acknowledgement, RespondingNode holder) {
        /** Says who acknowledged the warning, when and why. */
        public String describe() {
            String time = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'")
                    .format(Instant.ofEpochMilli(acknowledgement.atMs()).atOffset(ZoneOffset.UTC));
            return TextFormatting.printable("acknowledged by " + acknowledgement.user() + " on " + holder.name()
                    + " at " + time + (acknowledgement.reason().isEmpty() ? "" : ": " + acknowledgement.reason()));
        }

        public boolean covers(Finding finding) {
            if (finding.severity() != Severity.WARNING || !isOf(finding.code(), finding.node())) {
                return false;
            }
            if (finding.code().equals(NODE_NOT_QUERIED)) {
                return true;
            }
            boolean isAboutEvents = finding.stage() == DoctorCheckStage.PAST;
            List<FindingLine> accepted = acknowledgement.evidence().stream()
                    .filter(Objects::nonNull)
                    .map(line -> FindingLine.of(line, isAboutEvents))
                    .toList();
            // Evidence that has disappeared does not make the problem a new one.
            return FindingLine.of(finding.headline(), isAboutEvents)
                            .saysTheSameAs(FindingLine.of(acknowledgement.headline(), isAboutEvents))
                    && details(finding)
                            .map(line -> FindingLine.of(line, isAboutEvents))
                            .allMatch(line -> accepted.stream().anyMatch(line::saysTheSameAs));
        }

        private boolean isOf(String code, long node) {
            return acknowledgement.code().equals(code) && acknowledgement.node() == node;
        }
    }

    private final List<Stored> all;

    private Acknowledgements(List<Stored> all) {
        this.all = all;
    }

    /** Collects those of the authenticated answers. Otherwise an impostor could hide a warning. */
    public static Acknowledgements of(ClusterFacts cluster) {
        return new Acknowledgements(Stream.concat(
                        Stream.of(cluster.own()),
                        cluster.proven().nodes().stream()
                                .filter(node -> node.id() != cluster.own().id()))
                .flatMap(node -> node.facts().acknowledged().stream()
                        .filter(Objects::nonNull)
                        .limit(Acknowledgement.MAX_PER_NODE)
                        .map(acknowledgement -> new Stored(acknowledgement, node)))
                .toList());
    }

    /** Returns an acknowledgement of the finding as it is now. */
    public static Acknowledgement accept(Finding finding, String user, long atMs, String reason) {
        return new Acknowledgement(
                finding.code(),
                finding.node(),
                finding.headline(),
                details(finding).toList(),
                user,
                atMs,
                reason);
    }

    private static Stream<String> details(Finding finding) {
        return Stream.concat(
                finding.evidence().stream(),
                finding.symptoms().stream()
                        .filter(Finding.Symptom::isMalfunction)
                        .map(Finding.Symptom::headline));
    }

    public List<Stored> all() {
        return all;
    }

    /** Returns whether a warning with this code was acknowledged for the node, whatever its evidence was. */
    public boolean covers(String code, long node) {
        return all.stream().anyMatch(stored -> stored.isOf(code, node));
    }

    public Optional<Stored> covering(Finding finding) {
        return all.stream().filter(stored -> stored.covers(finding)).findFirst();
    }

    /** Returns the findings in the same order, with a note in place of each acknowledged warning. */
    public List<Finding> apply(List<Finding> findings) {
        return findings.stream()
                .map(finding -> covering(finding)
                        .map(stored -> finding.asNote(stored.describe()))
                        .orElse(finding))
                .toList();
    }
}
