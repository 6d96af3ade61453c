package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.diagnosis.archive.ReportArchive;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;

/**
 * Runs the checks on the facts that real machines reported during each drill. A recording also holds the command that then fixed the
 * cluster, so a check whose command changes has to be tried on machines again: see "Add a check of the doctor" in docs/internals/recipes.md.
 */
class RecordedDrillsTest {
    private static final Path SCRIPTS = Path.of("../../tests/system/src/test/resources/drills");
    private static final Path RECORDINGS = Path.of("src/test/resources/drills");

    private static final String FIX_COMMAND = "fix-command.txt";

    /** A drill on one ring. {@code common.sh} next to its script describes the header lines. */
    record Drill(String ring, String name, String script) {
        Stream<String> headerLines(String key) {
            return Pattern.compile("(?m)^# " + key + ": (.+)$")
                    .matcher(script)
                    .results()
                    .map(line -> line.group(1));
        }

        List<String> header(String key) {
            return headerLines(key)
                    .flatMap(line -> Stream.of(line.split("[ ,]+")))
                    .toList();
        }

        Path recording() {
            return RECORDINGS.resolve(ring, name + ".zip");
        }

        @Override
        public String toString() {
            return name + " on " + ring;
        }
    }

    static List<Drill> drills() throws IOException {
        List<Drill> drills = new ArrayList<>();
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            for (Path file : files.sorted().toList()) {
                String name = String.valueOf(file.getFileName()).replace(".sh", "");
                if (name.matches("\\d\\d-.*")) {
                    String script = Files.readString(file);
                    List<String> rings = new Drill("", name, script).header("recorded");
                    assertThat(rings)
                            .as("the header line 'recorded' of %s", file)
                            .isNotEmpty();
                    rings.forEach(ring -> drills.add(new Drill(ring, name, script)));
                }
            }
        }
        return drills;
    }

    static List<Path> healthyClusters() throws IOException {
        return recordings().stream()
                .filter(RecordedDrillsTest::isOfHealthyCluster)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("drills")
    void theCauseComesFirstWithTheCommandThatFixedIt(Drill drill) throws IOException {
        assertThat(drill.recording())
                .as("run AllDrillsTest with -Dinterop.record=true -Dinterop.drills=%s", drill.name())
                .exists();
        ReportArchive recording = ReportArchiveReader.read(drill.recording(), FIX_COMMAND);
        DoctorReport report = Doctor.examine(recording.facts(), false);

        assertThat(report.unknown()).noneMatch(line -> line.startsWith("the check "));
        assertThat(report.findings())
                .extracting(Finding::code)
                .startsWith(drill.header("finding").getFirst())
                .containsAll(drill.header("also"));
        drill.headerLines("says")
                .forEach(words ->
                        assertThat(report.findings().getFirst().headline()).containsPattern(words));
        List<String> advice = Stream.concat(report.findings().stream(), report.notes().stream())
                .flatMap(finding -> Stream.of(finding.advice(), finding.command()))
                .toList();
        drill.headerLines("never")
                .forEach(never -> assertThat(advice)
                        .as("advice that matches %s", never)
                        .noneMatch(Pattern.compile(never).asPredicate()));
        if (!drill.script().contains("by_hand() {")) {
            assertThat(report.findings().getFirst().command())
                    .isEqualTo(recording.attachments().get(FIX_COMMAND));
        }
    }

    @ParameterizedTest
    @MethodSource("healthyClusters")
    void aHealthyClusterHasNoFindingAboutItsPresentState(Path recording) throws IOException {
        DoctorReport report = Doctor.examine(ReportArchiveReader.read(recording).facts(), true);

        // The change from Quorate to corosync, and any drill before it, has left traces in the history.
        assertThat(report.findings())
                .filteredOn(finding -> !(recording.endsWith("healthy-two-node.zip")
                        && finding.code().equals("QR-QUORUM-006")))
                .allMatch(finding -> recording.startsWith(RECORDINGS.resolve("corosync"))
                        && finding.stage() == DoctorCheckStage.PAST);
        assertThat(report.notes()).isEmpty();
        assertThat(report.unknown()).isEmpty();
    }

    @Test
    void everyRecordingBelongsToADrill() throws IOException {
        assertThat(recordings().stream().filter(file -> !isOfHealthyCluster(file)))
                .containsExactlyInAnyOrderElementsOf(
                        drills().stream().map(Drill::recording).toList());
    }

    private static List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.walk(RECORDINGS)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static boolean isOfHealthyCluster(Path recording) {
        return String.valueOf(recording.getFileName()).startsWith("healthy");
    }
}
