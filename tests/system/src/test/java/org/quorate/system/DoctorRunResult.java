package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.FactsJson;

/**
 * The result of one run of the doctor on one machine.
 *
 * @param report the document {@code quorate.doctor}
 * @param archive the archive of {@code quorate report} that the report is based on; {@code null} unless the run is recorded
 */
record DoctorRunResult(JsonNode report, @Nullable Path archive) {
    /** These findings describe what earlier drills did, and stay for a while. */
    private static final List<String> OF_THE_PAST = List.of("QR-NODE-009", "QR-NODE-012", "QR-LINK-013", "QR-JOIN-010");

    /** These findings are true if the host of the test is busy: a slow disk, late pings, swapping, a slow or overloaded CPU. */
    private static final List<String> OF_THE_HOST = List.of(
            "QR-DISK-003",
            "QR-LINK-006",
            "QR-LINK-007",
            "QR-LINK-008",
            "QR-NODE-005",
            "QR-NODE-006",
            "QR-DISK-006",
            "QR-NODE-014");

    private static final List<String> OF_A_TIMEOUT = List.of("QR-NODE-004", "QR-FS-001");

    static DoctorRunResult to(BootedMachine machine) {
        try {
            return DrillRecording.IS_ON ? byReport(machine) : byCommand(machine);
        } catch (IOException e) {
            throw new AssertionError("the doctor of " + machine + " has no readable result", e);
        }
    }

    private static DoctorRunResult byCommand(BootedMachine machine) throws JsonProcessingException {
        ExternalCommand.Outcome outcome = machine.run("quorate doctor --json");
        assertThat(outcome.stderr().lines()).allMatch(line -> line.startsWith("quorate: waiting for "));
        JsonNode report = FactsJson.MAPPER.readTree(outcome.stdout());
        assertThat(outcome.exit())
                .as("%s", outcome)
                .isEqualTo(Map.of("well", 0, "unknown", 1, "warning", 1, "failure", 2)
                        .get(report.path("status").asText()));
        return new DoctorRunResult(report, null);
    }

    /** The checks run in this process, so that the command which is tried comes from exactly the facts that are recorded. */
    private static DoctorRunResult byReport(BootedMachine machine) throws IOException {
        Path archive = writeReport(machine);
        ClusterFacts cluster = ReportArchiveReader.read(archive).facts();
        return new DoctorRunResult(DiagnosisJson.report(Doctor.examine(cluster, false)), archive);
    }

    /** Runs {@code quorate report}, and returns the archive, which is deleted with the machines. */
    static Path writeReport(BootedMachine machine) {
        String name = UUID.randomUUID() + ".zip";
        machine.output("quorate report /srv/shared/" + name);
        return machine.shared().resolve(name);
    }

    /** Returns the advice and the commands of all findings and notes. */
    List<String> advice() {
        return Stream.of("advice", "command")
                .flatMap(member -> report.findValues(member).stream())
                .map(text -> text.asText(""))
                .toList();
    }

    /** Returns the findings about the cluster's present state. A recording must not depend on its host, so there the host's findings count. */
    List<JsonNode> findings() {
        return report.path("findings")
                .valueStream()
                .filter(finding -> !OF_THE_PAST.contains(code(finding)))
                .filter(finding -> DrillRecording.IS_ON || !OF_THE_HOST.contains(code(finding)))
                .toList();
    }

    List<String> codes() {
        return findings().stream().map(DoctorRunResult::code).toList();
    }

    /** Returns the codes, without those that only say that a process or a mount did not answer in time. */
    List<String> codesUnlessStalled() {
        return codes().stream().filter(code -> !OF_A_TIMEOUT.contains(code)).toList();
    }

    private static String code(JsonNode finding) {
        return finding.path("code").asText();
    }

    /** Returns the command of the first finding, which is empty if it has none. */
    String firstCommand() {
        return findings().getFirst().path("command").asText("");
    }

    boolean namesFirst(String code) {
        return codes().indexOf(code) == 0;
    }

    /** Returns whether all is known, except for the state of a paused corosync. Otherwise a fix may lack the node to copy from. */
    boolean hasSeenAll() {
        return report.path("unknown")
                .valueStream()
                .allMatch(what -> what.asText().startsWith("the corosync "));
    }

    boolean isComplete() {
        return report.path("unknown").isEmpty()
                && !report.path("notes").findValuesAsText("code").contains("QR-JOIN-001");
    }

    boolean isHealthyExceptFor(List<String> accepted) {
        return accepted.containsAll(codes())
                && isComplete()
                && report.path("notes").isEmpty();
    }
}
