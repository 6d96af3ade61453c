package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.host.systemd.UnitProperties;

class WorkloadLogTest {
    /** The lines are a second apart, and those of systemd begin with an asterisk. */
    private static List<String> errors(String... lines) {
        return new WorkloadLog(IntStream.range(0, lines.length)
                        .mapToObj(i -> new UnitLog.Entry(
                                1000L * (lines.length - i),
                                6,
                                lines[i].startsWith("*"),
                                true,
                                lines[i].replace("*", "")))
                        .toList())
                .errorsOfLastFailure();
    }

    @Test
    void theDecisiveLineOfTheLastFailureComesFirst() {
        assertThat(errors(
                        "*Starting db",
                        "FATAL: old",
                        "*Failed with result 'exit-code'",
                        "*Starting db",
                        "Error: pg_ctl exited with status 1:",
                        "2026-01-01 10:00:00.123 UTC [77] FATAL:  bad mode",
                        "*Failed with result 'protocol'",
                        "*Stopping db",
                        "error on the way out"))
                .containsExactly("FATAL:  bad mode", "Error: pg_ctl exited with status 1:");
    }

    @Test
    void aKillComesBeforeAnOrdinaryError() {
        assertThat(errors(
                        "*Started web",
                        "error 404",
                        "*Main process exited, code=killed, status=9/KILL",
                        "*Failed with result 'signal'"))
                .first()
                .asString()
                .contains("9/KILL");
    }

    @Test
    void withoutAnErrorTheLastLineIsQuotedWithoutItsSecret() {
        assertThat(errors("*Started web", "giving up, password=hunter2", "*Failed with result 'exit-code'"))
                .containsExactly("giving up, password=(hidden)");
        assertThat(errors("*Started web", "error 404", "*Deactivated successfully"))
                .isEmpty();
    }

    @Test
    void aFailedExecCanPrecedeTheStart() {
        assertThat(errors(
                        "*Failed at step USER",
                        "*Started web",
                        "*Main process exited, status=217/USER",
                        "*Failed with result 'exit-code'"))
                .startsWith("Failed at step USER");
    }

    @Test
    void theLinesOfAWorkingServiceStayOutOfTheFacts() {
        WorkloadLog log = new WorkloadLog(List.of(
                new UnitLog.Entry(900, 6, true, false, "Starting db"),
                new UnitLog.Entry(100, 6, false, true, "row 7")));
        Function<String, List<String>> linesIn = state -> HaUnitProbe.lastLines(
                new HaUnitProbe.Family(
                        "systemd:db.service", new UnitProperties("LoadState=loaded\nActiveState=" + state), List.of()),
                log);
        assertThat(linesIn.apply("activating")).containsExactly("row 7");
        assertThat(linesIn.apply("active")).isEmpty();
    }
}
