package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReportFormatter;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.history.ClusterTimeline;

/** The examples on the manual's page about monitoring are what the commands print for the facts of recorded drills. */
class DoctorManualTest {
    private static final Path MANUAL = Path.of("../../docs/operating/monitoring.md");

    @Test
    void theReportIsThatOfABlockedPort() throws IOException {
        ClusterFacts facts = DrillRecording.read(FaultInjectionDrill.Ring.QUORATE, "03-firewall-port");

        assertThat(example(facts.own().name() + "# quorate doctor"))
                .isEqualTo(new DoctorReportFormatter(false).of(facts, Doctor.examine(facts, false), false));
    }

    @Test
    void theHistoryIsThatOfANodeThatIsCutOff() throws IOException {
        ClusterFacts facts = DrillRecording.read(FaultInjectionDrill.Ring.QUORATE, "22-cut-off");
        String printed = new DoctorReportFormatter(false)
                .story(
                        ClusterTimeline.of(facts).stream()
                                .filter(entry -> facts.nowMs() - entry.atMs()
                                        <= Duration.ofSeconds(10).toMillis())
                                .toList(),
                        facts.nowMs());

        assertThat(withoutTimeOfDay(example(facts.own().name() + "# quorate history --since 10s")))
                .isEqualTo(withoutTimeOfDay(printed));
    }

    /** Returns the lines of the code block that starts with a command line. */
    private static String example(String commandLine) throws IOException {
        String manual = Files.readString(MANUAL);
        String opening = "```\n" + commandLine + '\n';
        assertThat(manual).contains(opening);
        int start = manual.indexOf(opening) + opening.length();
        return manual.substring(start, manual.indexOf("```", start));
    }

    /** Masks what depends on the time zone of the test. */
    private static String withoutTimeOfDay(String text) {
        return text.replaceAll("(?m)^\\w+day, \\d{4}-\\d\\d-\\d\\d$", "DATE")
                .replaceAll("\\d\\d:\\d\\d:\\d\\d", "TIME");
    }
}
