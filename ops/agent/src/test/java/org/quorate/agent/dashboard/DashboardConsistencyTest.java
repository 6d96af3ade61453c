package org.quorate.agent.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.history.ClusterTimeline;
import org.quorate.diagnosis.probe.FactsJson;

/** Checks that the page never contradicts itself, on the facts of every recorded drill and on seeded variations of them. */
class DashboardConsistencyTest {
    private static final Path RECORDINGS = Path.of("../diagnosis/src/test/resources/drills");

    static List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.walk(RECORDINGS)) {
            return files.filter(file -> file.toString().endsWith(".zip"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void thePageAgreesWithItself(Path recording) throws IOException {
        ClusterFacts facts = ReportArchiveReader.read(recording).facts();
        DoctorReport report = Doctor.examine(facts, false);
        DashboardViewModel page = assertConsistent(facts, report, "as recorded");
        assertThat(page.findings())
                .as("findings that the page had to add")
                .noneMatch(finding -> finding.code().isEmpty());
        if (recording.endsWith("quorate/healthy.zip")) {
            assertThat(page.status()).isEqualTo(StatusLevel.OK);
        }

        // The page must also hold if the doctor overlooks the fault, or has not judged it yet.
        for (DoctorReport.Status status : List.of(DoctorReport.Status.WELL, DoctorReport.Status.UNKNOWN)) {
            assertConsistent(
                    facts,
                    new DoctorReport(status, List.of(), List.of(), List.of()),
                    "with an empty report: " + status);
        }
        assertConsistentWhenVaried(recording, facts, 1);
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("recordings")
    void thePageAgreesWithItselfInManyVariations(Path recording) throws IOException {
        assertConsistentWhenVaried(
                recording, ReportArchiveReader.read(recording).facts(), 20);
    }

    private static void assertConsistentWhenVaried(Path recording, ClusterFacts facts, int variations)
            throws IOException {
        JsonNode recorded = FactsJson.MAPPER.valueToTree(facts);
        for (int variation = 0; variation < variations; variation++) {
            long seed = 31L * String.valueOf(recording.getFileName()).hashCode() + variation;
            ClusterFacts varied = vary(recorded.deepCopy(), new Random(seed));
            assertConsistent(varied, Doctor.examine(varied, false), "with the seed " + seed);
        }
    }

    /** Damages the facts of some nodes, and views the cluster from any node that still answers. */
    private static ClusterFacts vary(JsonNode tree, Random random) throws IOException {
        for (JsonNode answer : tree.path("answers")) {
            if (answer.path("facts") instanceof ObjectNode told) {
                switch (random.nextInt(12)) {
                    case 0 -> ((ObjectNode) answer).put("failure", "timed out").putNull("facts");
                    case 1 -> told.putNull("ring");
                    case 2 ->
                        told.putNull("ring")
                                .withObjectProperty("unknown")
                                .put(NodeFacts.RING, UnknownReason.TIMED_OUT.text());
                    case 3 -> {
                        PmxcfsFacts.State[] states = PmxcfsFacts.State.values();
                        if (told.path("tree") instanceof ObjectNode mount) {
                            mount.set("state", FactsJson.MAPPER.valueToTree(states[random.nextInt(states.length)]));
                        }
                    }
                    case 4 ->
                        told.at("/ring/links")
                                .forEach(link -> ((ObjectNode) link).put("connected", random.nextBoolean()));
                    case 5 ->
                        told.path("echoes").forEach(ping -> ((ObjectNode) ping).put("answered", random.nextInt(50)));
                    case 6 -> told.path("programs").forEach(process -> ((ObjectNode) process).put("ageMs", 500));
                    case 7 -> ((ObjectNode) answer).put("unproven", true);
                    default -> {
                        // This node stays as it was recorded.
                    }
                }
            }
        }
        ClusterFacts facts = FactsJson.MAPPER.treeToValue(tree, ClusterFacts.class);
        List<RespondingNode> viewers = facts.proven().nodes();
        return viewers.isEmpty()
                ? facts
                : new ClusterFacts(
                        viewers.get(random.nextInt(viewers.size())), facts.answers(), facts.localDirOption());
    }

    private static DashboardViewModel assertConsistent(ClusterFacts facts, DoctorReport report, String variant) {
        DashboardViewModel page = DashboardViewModel.of(facts, report, ClusterTimeline.of(facts));
        // The timeline and the logs show the past, which the style sheet turns gray while no problem is known.
        ObjectNode present = FactsJson.MAPPER.valueToTree(page);
        present.remove(List.of("story", "log"));
        List<String> marks = present.findValuesAsText("level");
        assertThat(marks.contains("failure"))
                .as("a red mark, %s", variant)
                .isEqualTo(page.status() == StatusLevel.FAILURE);
        assertThat(marks.contains("failure") || marks.contains("warning"))
                .as("a yellow or red mark, %s", variant)
                .isEqualTo(page.status().isProblem());
        if (page.status() == StatusLevel.OK) {
            assertThat(report.status()).as(variant).isEqualTo(DoctorReport.Status.WELL);
            assertThat(NodeCondition.all(facts)).as(variant).allMatch(node -> node.level() == StatusLevel.OK);
        }
        if (report.status() == DoctorReport.Status.UNKNOWN) {
            assertThat(page.status()).as(variant).isEqualTo(StatusLevel.UNKNOWN);
        }
        assertLinksLeadToFindings(page, variant);
        assertThat(page.findings().stream()
                        .map(each -> each.advice() + each.command())
                        .filter(fix -> !fix.isEmpty()))
                .as("advice, %s", variant)
                .doesNotHaveDuplicates()
                .containsAll(report.findings().stream()
                        .map(each -> each.advice() + each.command())
                        .filter(fix -> !fix.isEmpty())
                        .toList());
        return page;
    }

    private static void assertLinksLeadToFindings(DashboardViewModel page, String variant) {
        List<String> ids = page.findings().stream().map(ShownFinding::id).toList();
        assertThat(ids).as(variant).doesNotHaveDuplicates();
        for (NodeStatusCard node : page.nodes()) {
            if (node.level().isProblem()) {
                assertThat(page.findings())
                        .as("the finding of %s, %s", node, variant)
                        .anyMatch(
                                finding -> finding.id().equals(node.firstFinding()) && finding.level() == node.level());
                assertThat(page.answers().members().level()).as(variant).isNotEqualTo(StatusLevel.OK);
            }
            assertThat(node.parts()).as(variant).allMatch(part -> part.level().compareTo(node.level()) <= 0);
            if (page.findings().stream()
                    .anyMatch(each -> each.node() == node.id() && each.level() == StatusLevel.FAILURE)) {
                assertThat(node.level()).as("%s, %s", node, variant).isEqualTo(StatusLevel.FAILURE);
            }
        }
        SummaryTiles tiles = page.answers();
        assertThat(List.of(tiles.quorate(), tiles.members(), tiles.links(), tiles.next()))
                .as(variant)
                .allMatch(tile -> !tile.level().isProblem() || ids.contains(tile.finding()));
    }
}
