package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.ha.FakeHaCluster;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

/** With fewer facts the doctor may say less. It must not make a new claim, suggest another change, or call the cluster well. */
class MissingFactsTest {
    private static final long SEED = Long.getLong("quorate.seed", 1);

    /** Selects recordings by their path, to repeat a failure quickly. */
    private static final Pattern RECORDINGS = Pattern.compile(System.getProperty("quorate.recordings", ""));

    /** These findings say what was seen to fail and name no cause, so they appear when the cause is out of sight. */
    private static final Set<String> WITHOUT_CAUSE = Set.of(
            "QR-CONF-011",
            "QR-CONF-012",
            "QR-CONF-014",
            "QR-CONF-022",
            "QR-HEALTH-001",
            "QR-LINK-006",
            "QR-LINK-007",
            "QR-LINK-008",
            "QR-LINK-011",
            "QR-LINK-012",
            "QR-NODE-004",
            "QR-NODE-008",
            "QR-NODE-011",
            "QR-SVC-001",
            "QR-SVC-002",
            "QR-SVC-024");

    /** These only repeat a fact that is left: the age of a process, a failed query, or the votes. */
    private static final Set<String> RESTATEMENTS =
            Set.of("QR-DEV-014", "QR-NODE-001", "QR-NODE-010", "QR-QUORUM-002", "QR-QUORUM-003", "QR-QUORUM-004");

    private record Loss(long node, String probe) {}

    /** The first losses that have led to each violation. */
    private final Map<String, String> violations = new TreeMap<>();

    @Test
    void aSampleOfLosses() {
        Recordings.ALL.forEach((name, cluster) ->
                examine(name, cluster, combinations(name, cluster).limit(4)));
        assertNoViolations();
    }

    @Test
    @Tag("soak")
    void eachLossAndManyCombinations() {
        // The parts of the soak's shard divide the recordings among them.
        List<Map.Entry<String, ClusterFacts>> recordings = List.copyOf(Recordings.ALL.entrySet());
        int parts = Integer.getInteger("quorate.parts", 1);
        for (int index = Integer.getInteger("quorate.part", 1) - 1; index < recordings.size(); index += parts) {
            String name = recordings.get(index).getKey();
            ClusterFacts cluster = recordings.get(index).getValue();
            examine(name, cluster, TimedOutProbes.ALL.stream().flatMap(probe -> onAnyNodes(cluster, probe)));
            examine(name, cluster, combinations(name, cluster).limit(40));
        }
        assertNoViolations();
    }

    @Test
    void eachLossInAClusterWithHa() {
        ClusterFacts cluster = FakeHaCluster.leased().facts();
        examine("fake/ha", cluster, TimedOutProbes.ALL.stream().flatMap(probe -> onAnyNodes(cluster, probe)));
        assertNoViolations();
    }

    private void assertNoViolations() {
        assertThat(violations.entrySet().stream()
                        .map(each -> "\n" + each.getKey() + each.getValue())
                        .collect(Collectors.joining()))
                .as("with the seed %d", SEED)
                .isEmpty();
    }

    /** Returns the loss of a probe on each subset of the nodes. */
    private static Stream<List<Loss>> onAnyNodes(ClusterFacts cluster, String probe) {
        List<List<Loss>> subsets = new ArrayList<>(List.of(List.of()));
        for (RespondingNode node : cluster.nodes()) {
            List.copyOf(subsets)
                    .forEach(subset -> subsets.add(Stream.concat(subset.stream(), Stream.of(new Loss(node.id(), probe)))
                            .toList()));
        }
        return subsets.stream().skip(1);
    }

    private static Stream<List<Loss>> combinations(String name, ClusterFacts cluster) {
        // A new recording does not change the cases of the others.
        Random random = new Random(SEED ^ name.hashCode());
        return Stream.generate(() -> {
            double share = random.nextDouble(0.03, 0.4);
            return cluster.nodes().stream()
                    .flatMap(node -> TimedOutProbes.ALL.stream().map(probe -> new Loss(node.id(), probe)))
                    .filter(_ -> random.nextDouble() < share)
                    .toList();
        });
    }

    private void examine(String name, ClusterFacts cluster, Stream<List<Loss>> cases) {
        if (!RECORDINGS.matcher(name).find()) {
            return;
        }
        DoctorReport whole = Doctor.examine(cluster, false);
        cases.forEach(losses -> {
            ClusterFacts rest = cluster;
            for (Loss loss : losses) {
                rest = TimedOutProbes.without(rest, loss.node(), loss.probe());
            }
            DoctorReport report = Doctor.examine(rest, false);
            Consumer<String> violates = what -> violations.putIfAbsent(
                    name + ": " + what,
                    " without "
                            + losses.stream()
                                    .map(loss -> loss.node() + ":" + loss.probe())
                                    .toList());
            if (report.status() == DoctorReport.Status.WELL
                    && (whole.status() != DoctorReport.Status.WELL
                            || !report.unknown().isEmpty())) {
                violates.accept("is called well");
            }
            report.unknown().stream()
                    .filter(line -> line.startsWith("the check "))
                    .forEach(violates);
            all(report).forEach(finding -> compare(whole, finding, violates));
        });
    }

    private static void compare(DoctorReport whole, Finding finding, Consumer<String> violates) {
        if (!isKnown(whole, finding)) {
            violates.accept("claims " + finding.code() + " of node " + finding.node() + ", " + finding.headline());
        } else if (finding.severity() == Severity.FAILURE
                && whole.status() != DoctorReport.Status.FAILURE
                && symptoms(whole).noneMatch(symptom -> symptom.severity() == Severity.FAILURE)) {
            violates.accept("makes a failure of " + finding.headline());
        }
        // A command may leave out the steps for a node whose fault is out of sight.
        Set<String> known = all(whole).flatMap(MissingFactsTest::changes).collect(Collectors.toSet());
        changes(finding)
                .filter(step -> !known.contains(step))
                .findFirst()
                .ifPresent(step -> violates.accept(finding.code() + " suggests " + step));
    }

    private static boolean isKnown(DoctorReport whole, Finding finding) {
        if (RESTATEMENTS.contains(finding.code())
                || symptoms(whole).anyMatch(symptom -> symptom.headline().equals(finding.headline()))) {
            return true;
        }
        if (WITHOUT_CAUSE.contains(finding.code())
                && whole.findings().stream().limit(1).anyMatch(cause -> concerns(finding, cause.node()))) {
            return true;
        }
        return all(whole).anyMatch(known -> known.code().equals(finding.code()) && concerns(finding, known.node()))
                || symptoms(whole)
                        .anyMatch(known -> known.code().equals(finding.code())
                                && (known.node() == finding.node() || finding.node() == 0));
    }

    /** A finding about a link names both ends, and blames neither. */
    private static boolean concerns(Finding finding, long node) {
        return node == 0
                || finding.node() == 0
                || finding.node() == node
                || (finding.headline().startsWith("link ") && finding.headline().contains("(node " + node + ')'));
    }

    private static Stream<Finding.Symptom> symptoms(DoctorReport report) {
        return all(report).flatMap(finding -> finding.symptoms().stream());
    }

    /** Returns the steps of a command that changes something, without the options that give ssh a host key. */
    private static Stream<String> changes(Finding finding) {
        return finding.command().isEmpty() || finding.risk().equals("nothing; the command only reads")
                ? Stream.empty()
                : Stream.of(finding.command()
                                .replaceAll("-o ('[^']*'|\\S+) ", "")
                                .replace("'", "")
                                .split(" && "))
                        .map(step -> step.replaceFirst("^ssh \\S+ ", ""));
    }

    private static Stream<Finding> all(DoctorReport report) {
        return Stream.concat(report.findings().stream(), report.notes().stream());
    }
}
