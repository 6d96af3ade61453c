package org.quorate.diagnosis;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PortFacts;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.Acknowledgements;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.health.NodeVerification;

/** Runs every check over the facts of a cluster. */
public final class Doctor {
    private static final String CHECKS = "org/quorate/diagnosis/check";
    /** Matches the top-level classes of an area, and neither nested classes nor package-info. */
    private static final Pattern CHECK_FILE = Pattern.compile("(" + CHECKS + "/\\w+/\\w+)\\.class");

    /** A note of these stages says that something does not work yet, and that it is too early to call that a fault. */
    private static final List<DoctorCheckStage> UNSETTLED =
            List.of(DoctorCheckStage.TRANSITION, DoctorCheckStage.VERIFICATION);

    private static final class Found {
        static final List<HealthCheck> ALL = find();
    }

    private Doctor() {}

    /** Returns all checks in the order of their codes. */
    public static List<HealthCheck> checks() {
        return Found.ALL;
    }

    /**
     * Runs all checks and returns their findings.
     *
     * @param everyNodeMustAnswer whether a node that answers too late is a finding; otherwise it is only listed as unknown
     */
    public static DoctorReport examine(ClusterFacts cluster, boolean everyNodeMustAnswer) {
        return examine(cluster, everyNodeMustAnswer, ZoneId.systemDefault());
    }

    /** Does the same, and states times in this zone. */
    static DoctorReport examine(ClusterFacts cluster, boolean everyNodeMustAnswer, ZoneId zone) {
        DoctorCheckContext.Result result = DoctorCheckContext.run(checks(), cluster, everyNodeMustAnswer, zone);
        List<Finding> all = result.findings();
        List<String> unknown = unknown(cluster);
        unknown.addAll(result.failures());
        boolean isVerified = result.failures().isEmpty()
                && isVerified(cluster)
                && all.stream()
                        .noneMatch(
                                finding -> finding.severity() == Severity.NOTE && UNSETTLED.contains(finding.stage()));
        Map<Boolean, List<Finding>> isNote =
                Acknowledgements.of(cluster).apply(withProvenAdvice(all, cluster, everyNodeMustAnswer, zone)).stream()
                        .collect(Collectors.partitioningBy(each -> each.severity() == Severity.NOTE));
        List<Finding> findings = isNote.getOrDefault(false, List.of());
        DoctorReport.Status status;
        if (findings.isEmpty()) {
            status = isVerified ? DoctorReport.Status.WELL : DoctorReport.Status.UNKNOWN;
        } else {
            status = findings.getFirst().severity() == Severity.FAILURE
                    ? DoctorReport.Status.FAILURE
                    : DoctorReport.Status.WARNING;
        }
        return new DoctorReport(status, findings, isNote.getOrDefault(true, List.of()), unknown);
    }

    /** Returns whether the facts are enough to verify every node. Whatever fails in that verification is a finding. */
    private static boolean isVerified(ClusterFacts cluster) {
        Acknowledgements acknowledgements = Acknowledgements.of(cluster);
        return cluster.own().facts().unknown().isEmpty()
                && cluster.answers().stream()
                        .filter(answer ->
                                !answer.failure().equals(NodeQueryResult.NOT_QUERIED) && !cluster.isOff(answer.id()))
                        .filter(answer -> answer.facts() != null
                                || !acknowledgements.covers(Acknowledgements.NODE_NOT_QUERIED, answer.id()))
                        .allMatch(NodeVerification::isPossible);
    }

    /**
     * Withholds all advice that the checks would not give without the unproven answers. An impostor can then cause a false alarm, but
     * can neither hide a finding nor choose what root is told to do.
     */
    private static List<Finding> withProvenAdvice(
            List<Finding> findings, ClusterFacts cluster, boolean everyNodeMustAnswer, ZoneId zone) {
        List<String> unproven = cluster.answers().stream()
                .filter(NodeQueryResult::unproven)
                .map(NodeQueryResult::name)
                .toList();
        if (unproven.isEmpty()) {
            return findings;
        }
        List<Finding> proven = DoctorCheckContext.run(checks(), cluster.proven(), everyNodeMustAnswer, zone)
                .findings();
        String caution = TextFormatting.printable(
                "No fix is suggested, because this finding depends on the unauthenticated answer of "
                        + TextFormatting.all(unproven) + ". Log in there, and run 'quorate doctor' as root.");
        Stream<Finding> shown = findings.stream()
                .map(finding ->
                        proven.stream().anyMatch(finding::hasSameFix) ? finding : finding.withoutCommand(caution));
        Stream<Finding> hidden =
                proven.stream().filter(finding -> findings.stream().noneMatch(finding::hasSameFix));
        return Stream.concat(shown, hidden)
                .sorted(Comparator.comparing(finding -> finding.severity() != Severity.FAILURE))
                .toList();
    }

    private static List<String> unknown(ClusterFacts cluster) {
        List<String> lines = new ArrayList<>();
        for (NodeQueryResult nodeQueryResult : cluster.answers()) {
            if (cluster.isOff(nodeQueryResult.id())) {
                continue;
            }
            String node = cluster.title(nodeQueryResult.id());
            if (nodeQueryResult.facts() == null) {
                lines.add("the state of " + node + ": " + nodeQueryResult.failure());
            } else {
                if (nodeQueryResult.unproven()) {
                    lines.add("whether the answer of " + node + " is genuine: it has proven no key of the cluster");
                }
                if (ServiceFacts.of(nodeQueryResult.facts()).hasPendingHandshake()) {
                    lines.add("the HTTPS port of " + node + ": " + PortFacts.PENDING + "; ask again in ten seconds");
                }
                lines.addAll(unknownParts(node, nodeQueryResult.facts()));
            }
        }
        lines.replaceAll(TextFormatting::printable);
        return lines;
    }

    /** A collection that was cut short lacks many parts for one reason, so these share a line. */
    private static List<String> unknownParts(String node, NodeFacts facts) {
        Map<String, UnknownReason> parts = facts.unknown();
        if (parts.keySet().containsAll(NodeFacts.ALL_PARTS)) {
            return List.of("the state of " + node + ": " + parts.get(NodeFacts.RING));
        }
        List<String> lines = new ArrayList<>();
        List<String> starved = new ArrayList<>();
        parts.forEach((what, why) -> {
            if (why.equals(UnknownReason.STARVED)) {
                starved.add(label(what));
            } else {
                lines.add(label(what) + " of " + node + ": " + why);
            }
        });
        if (!starved.isEmpty()) {
            lines.add(String.join(", ", starved) + " of " + node + ": " + UnknownReason.STARVED);
        }
        return lines;
    }

    /** Returns the text for a key of {@link NodeFacts#unknown}. Nodes exchange these keys, so the keys cannot be reworded. */
    private static String label(String key) {
        return switch (key) {
            case NodeFacts.RING -> "the corosync state";
            case NodeFacts.COUNTERS -> "the corosync statistics";
            case NodeFacts.CLIENTS -> "the corosync clients";
            case NodeFacts.QDISCS -> "the qdiscs";
            case NodeFacts.HISTORY -> "the event log";
            case NodeFacts.PROGRAMS -> "the processes";
            default -> key;
        };
    }

    private static List<HealthCheck> find() {
        try {
            List<HealthCheck> checks = new ArrayList<>();
            for (String file : files()) {
                Matcher name = CHECK_FILE.matcher(file);
                if (name.matches()) {
                    Class<?> type = Class.forName(name.group(1).replace('/', '.'));
                    if (HealthCheck.class.isAssignableFrom(type)) {
                        checks.add(type.asSubclass(HealthCheck.class)
                                .getConstructor()
                                .newInstance());
                    }
                }
            }
            checks.sort(Comparator.comparing(HealthCheck::code));
            return List.copyOf(checks);
        } catch (IOException | ReflectiveOperationException | URISyntaxException e) {
            throw new IllegalStateException("the checks cannot be loaded: " + e, e);
        }
    }

    /** Returns paths, relative to this class's jar or class directory, among which are those of all checks. */
    private static List<String> files() throws IOException, URISyntaxException {
        Path home = Path.of(
                Doctor.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.isDirectory(home)) {
            try (Stream<Path> files = Files.walk(home.resolve(CHECKS))) {
                return files.map(file -> home.relativize(file).toString()).toList();
            }
        }
        try (JarFile jar = new JarFile(home.toFile())) {
            return jar.stream().map(JarEntry::getName).toList();
        }
    }
}
