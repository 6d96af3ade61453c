package org.quorate.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.probe.FactsJson;

/**
 * Runs the doctor beside 15 busy processes for each CPU. Each has a unit and a session of its own, so that neither
 * cgroups nor autogroups give the doctor or an agent more CPU time than one of them gets.
 */
@Tag("soak")
class DoctorOverloadTest extends HaMachinesTestBase {
    private static final int RUNS = Integer.getInteger("quorate.runs", 20 / Integer.getInteger("quorate.parts", 1));
    private static final int BUSY = 15 * Runtime.getRuntime().availableProcessors();
    private static final String OVERLOAD = "QR-NODE-014";
    private static final String NO_CARRIER = "QR-LINK-001";

    private final SoftAssertions softly = new SoftAssertions();

    @Test
    @MachineTestStep(from = "fiveServices")
    void theDoctorGivesAVerdictAndMakesNoFalseClaim() throws IOException {
        one.await("quorate doctor --json | grep -F '\"unknown\":[]'");
        List<String> truths = new ArrayList<>(codes(doctor(one, "")));
        truths.add(OVERLOAD);
        // Prometheus has scraped the node before the overload begins.
        scrape();
        aHangingAgentIsNotWaitedFor();
        List<String> instances = instances();

        one.output("printf '[Service]\\nExecStart=sha256sum /dev/zero\\n' >/run/systemd/system/busy@.service;"
                + " systemctl start busy@{1.." + BUSY + "}");
        one.await("[ $(cut -d. -f1 /proc/loadavg) -ge " + 2 * BUSY / 5 + " ]");
        int verdicts = 0;
        for (int run = 0; run < RUNS; run++) {
            JsonNode report = doctor(nodes().get(run % 3), "");
            softly.assertThat(codes(report)).as("%s", report).isSubsetOf(truths);
            if (report.path("unknown").isEmpty()
                    && report.path("findings").toString().contains("sha256sum uses")) {
                verdicts++;
            }
        }
        note("  a complete verdict that names the busy program in " + verdicts + " of " + RUNS + " runs");
        softly.assertThat(verdicts).isGreaterThanOrEqualTo(RUNS - RUNS / 20);

        // This leaves probes running, which must neither delay the scrape nor hide the cable from the next doctor.
        JsonNode hurried = doctor(two, " --timeout 5");
        softly.assertThat(codes(hurried)).as("%s", hurried).isSubsetOf(truths);
        softly.assertThat(hurried.path("status").asText()).isIn("unknown", "warning");
        three.unplug(1);
        scrape();
        one.await("corosync-cfgtool -s | grep disconnected");
        JsonNode faulty = doctor(one, "");
        softly.assertThat(codes(faulty)).as("%s", faulty).startsWith(NO_CARRIER).contains(OVERLOAD);
        truths.add(NO_CARRIER);
        softly.assertThat(codes(faulty)).as("%s", faulty).isSubsetOf(truths);
        theOtherReadersAnswer();

        one.output("systemctl stop 'busy@*'");
        softly.assertThat(instances()).isEqualTo(instances);
        softly.assertAll();
    }

    /** The doctor asks a running node twice, for 4.4 s each. */
    private void aHangingAgentIsNotWaitedFor() throws IOException {
        three.output("kill -STOP $(" + mainPid("quorate-api") + ')');
        Instant began = Instant.now();
        softly.assertThat(doctor(one, "").path("unknown").toString()).contains("the state of pvhp3");
        softly.assertThat(secondsBetween(began, Instant.now())).isLessThan(20);
        three.output("kill -CONT $(" + mainPid("quorate-api") + ')');
    }

    private void scrape() {
        softly.assertThat(timed(two, "curl -skm 10 https://localhost:8006/metrics"))
                .contains("ha_cluster_scrape_success");
    }

    private void theOtherReadersAnswer() {
        scrape();
        softly.assertThat(timed(two, "quorate history")).contains("HA on ");
        two.output("mkdir -p /etc/quorate && echo 'login: none' >/etc/quorate/api.conf");
        softly.assertThat(timed(two, "grep -m1 ^data: <(curl -skNm 90 https://localhost:8006/events 2>&1)"))
                .contains(OVERLOAD);
    }

    private JsonNode doctor(BootedMachine machine, String options) throws IOException {
        JsonNode report = FactsJson.MAPPER.readTree(timed(machine, "quorate doctor --json" + options));
        note("    " + codes(report) + ", unknown: " + report.path("unknown"));
        return report;
    }

    private String timed(BootedMachine machine, String line) {
        Instant began = Instant.now();
        ExternalCommand.Outcome outcome = machine.run(line);
        note(("  " + machine + "# " + line + ": " + secondsBetween(began, Instant.now()) + " s\n" + outcome.stderr())
                .stripTrailing());
        return outcome.stdout();
    }

    private static List<String> codes(JsonNode report) {
        return report.path("findings")
                .valueStream()
                .map(finding -> finding.path("code").asText())
                .toList();
    }
}
