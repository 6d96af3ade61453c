package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.gather.DoctorSocketServer;
import org.quorate.diagnosis.gather.FactsJson;

/**
 * The result of one run of the doctor on one machine.
 *
 * @param report the document {@code quorate.doctor}
 * @param facts the facts that the report is based on; a missing JSON node unless the run is recorded
 */
record DoctorRunResult(JsonNode report, JsonNode facts) {
    /** These findings describe what earlier drills did, and stay for an hour or a week. */
    private static final List<String> OF_THE_PAST = List.of("QR-NODE-009", "QR-LINK-013");

    /** These findings are true if the host of the test is busy: a slow disk, late pings, swapping, a slow CPU. */
    private static final List<String> OF_THE_HOST =
            List.of("QR-DISK-003", "QR-LINK-006", "QR-LINK-007", "QR-LINK-008", "QR-NODE-005", "QR-NODE-006");

    private static final List<String> OF_A_TIMEOUT = List.of("QR-NODE-004", "QR-FS-001");

    /** Sends the request of {@code quorate doctor} to the machine's service: query all nodes, within 4400 ms. */
    private static final String FETCH_FACTS = "perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die $!;"
            + " print $s pack(\"CN\", 1, 4400); print <$s>' " + DoctorSocketServer.SOCKET;

    static DoctorRunResult to(BootedMachine machine) {
        try {
            return DrillRecording.IS_ON ? withFacts(machine) : byCommand(machine);
        } catch (JsonProcessingException e) {
            throw new AssertionError("the doctor of " + machine + " did not answer with valid JSON", e);
        }
    }

    private static DoctorRunResult byCommand(BootedMachine machine) throws JsonProcessingException {
        ExternalCommand.Outcome outcome = machine.run("quorate doctor --json");
        assertThat(outcome.stderr()).isEmpty();
        JsonNode report = FactsJson.MAPPER.readTree(outcome.stdout());
        assertThat(outcome.exit())
                .as("%s", outcome)
                .isEqualTo(Map.of("well", 0, "unknown", 1, "warning", 1, "failure", 2)
                        .get(report.path("status").asText()));
        return new DoctorRunResult(report, FactsJson.MAPPER.missingNode());
    }

    /** The checks run in this process, so that the command which is tried comes from exactly the facts that are recorded. */
    private static DoctorRunResult withFacts(BootedMachine machine) throws JsonProcessingException {
        JsonNode facts = FactsJson.MAPPER.readTree(machine.output(FETCH_FACTS));
        ClusterFacts cluster = FactsJson.MAPPER.treeToValue(facts, ClusterFacts.class);
        return new DoctorRunResult(DiagnosisJson.report(Doctor.examine(cluster, false)), facts);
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

    boolean isHealthy() {
        return findings().isEmpty() && isComplete() && report.path("notes").isEmpty();
    }
}
