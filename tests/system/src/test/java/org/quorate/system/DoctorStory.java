package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Three machines with a cluster that is broken in one way after the other, and mended by what the doctor says. */
abstract class DoctorStory extends MachineStory {
    /** Of what earlier drills did: they stay for an hour, or a week. */
    private static final List<String> OF_THE_PAST = List.of("QR-NODE-009", "QR-LINK-013");

    private static final String REAL = "/opt/real/usr/sbin/";
    private static final int PATIENCE_SECONDS = 90;

    private final List<Long> doctorMillis = new ArrayList<>();
    private int turn;

    void formCluster(Runnable duringTheLastJoin) {
        MachineRoom.inParallel(room.all(), machine -> {
            MachineRoom.install(machine);
            // as for an operator who has been on each node before
            machine.output(
                    "echo StrictHostKeyChecking accept-new >/etc/ssh/ssh_config.d/drills.conf; dpkg-deb -x /var/cache/apt/archives/corosync_*.deb /opt/real");
            // it would end a paused engine before a slow drill does
            machine.output(
                    "mkdir -p /run/systemd/system/corosync.service.d; printf '[Service]\\nWatchdogSec=0\\n' >/run/systemd/system/corosync.service.d/drills.conf; systemctl daemon-reload");
        });
        one.output("pvecm create drills" + links(one));
        two.output(add(two));
        CompletableFuture<String> join =
                CompletableFuture.supplyAsync(() -> three.output(add(three)), work -> new Thread(work).start());
        while (!join.isDone()) {
            duringTheLastJoin.run();
        }
        join.join();
        assertOneCluster(one, two, three);
    }

    void changeToRealCorosync() {
        for (BootedMachine machine : room.all()) {
            machine.output(
                    "sed 's|/usr/sbin/|" + REAL
                            + "|' /opt/real/lib/systemd/system/corosync.service >/run/systemd/system/corosync.service;"
                            + " systemctl daemon-reload; systemctl restart corosync; readlink /proc/$(pidof corosync)/exe | grep /opt/real");
        }
        assertOneCluster(one, two, three);
    }

    JsonNode doctor(BootedMachine machine) {
        long start = System.nanoTime();
        Command.Outcome outcome = machine.run("quorate doctor --json");
        doctorMillis.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
        if (doctorMillis.getLast() > 5000) {
            note("  the doctor of " + machine + " took " + doctorMillis.getLast() + " ms");
        }
        try {
            JsonNode report = new ObjectMapper().readTree(outcome.stdout());
            assertThat(outcome.stderr()).isEmpty();
            assertThat(outcome.exit())
                    .as("%s", outcome)
                    .isEqualTo(Map.of("well", 0, "unknown", 1, "warning", 1, "failure", 2)
                            .get(report.path("status").asText()));
            return report;
        } catch (JsonProcessingException e) {
            throw new AssertionError(outcome.toString(), e);
        }
    }

    JsonNode awaitDoctor(BootedMachine machine, String what, Predicate<JsonNode> condition) {
        AtomicReference<JsonNode> last = new AtomicReference<>(new ObjectMapper().missingNode());
        Deadline.seconds(PATIENCE_SECONDS)
                .await(
                        "the doctor of " + machine + " to find " + what,
                        () -> condition.test(last.updateAndGet(_ -> doctor(machine))),
                        () -> Objects.requireNonNull(last.get()).toPrettyString() + '\n' + machine.journal());
        return Objects.requireNonNull(last.get());
    }

    static List<String> codes(JsonNode report) {
        return report.path("findings").findValuesAsText("code").stream()
                .filter(code -> !OF_THE_PAST.contains(code))
                .toList();
    }

    /** What it finds twice in a row. The machine under the test may truly hold a disk or a process up for a moment. */
    List<String> lasting(BootedMachine machine) {
        List<String> first = codes(doctor(machine));
        return first.isEmpty()
                ? first
                : codes(doctor(machine)).stream().filter(first::contains).toList();
    }

    /** But for an engine that is paused. Else a remedy may lack the node to copy from. */
    private static boolean hasSeenAll(JsonNode report) {
        return report.path("unknown")
                .valueStream()
                .allMatch(what -> what.asText().startsWith("the engine's"));
    }

    private static boolean isComplete(JsonNode report) {
        return report.path("unknown").isEmpty()
                && !report.path("notes").findValuesAsText("code").contains("QR-JOIN-001");
    }

    void awaitHealth(BootedMachine machine) {
        awaitDoctor(
                machine,
                "nothing",
                report -> codes(report).isEmpty()
                        && isComplete(report)
                        && report.path("notes").isEmpty());
    }

    /** Each is asked about on the next node. */
    void runDrills(String run) throws IOException {
        List<Drill> drills = Drill.of(run);
        assertThat(drills).isNotEmpty();
        note("%-22s %-6s %-48s %s"
                .formatted("drill", "asked", "corosync-quorumtool, corosync-cfgtool", "quorate doctor"));
        Browser.missing().ifPresent(reason -> note("the dashboard is not looked at: " + reason));
        try (Browser browser =
                Browser.missing().isEmpty() ? new Browser(one.network().inside(List.of())) : null) {
            for (Drill drill : drills) {
                run(drill, browser);
            }
        }
        Collections.sort(doctorMillis);
        note("the doctor took " + doctorMillis.get(doctorMillis.size() / 2) + " ms, at most " + doctorMillis.getLast()
                + ", in " + doctorMillis.size() + " runs");
    }

    private void run(Drill drill, @Nullable Browser browser) throws IOException {
        long start = System.nanoTime();
        BootedMachine broken = room.machine(drill.machine());
        // a node that is cut off, or whose service alone has the wrong time, sees something else
        BootedMachine asked = drill.needsHands()
                ? one
                : drill.script().contains("\n# asked: there") ? broken : room.machine(1 + turn++ % 3);
        broken.output(drill.call("harm"));
        JsonNode finding = awaitDoctor(
                        asked,
                        drill.finding() + " first, in " + drill.name(),
                        report -> report.at("/findings/0/code").asText().equals(drill.finding())
                                && (drill.needsHands() || hasSeenAll(report)))
                .at("/findings/0");
        String theirs = realTools(asked);
        if (browser != null) {
            look(browser, drill);
        }
        if (!drill.needsHands()) {
            asked.output(finding.path("command").asText());
            if (drill.script().contains("tidy() {\n")) {
                awaitDoctor(
                        asked,
                        "it mended, in " + drill.name(),
                        report -> isComplete(report) && !codes(report).contains(drill.finding()));
            }
        }
        broken.output(drill.call("by_hand; tidy"));
        awaitHealth(asked);
        note("%-22s %-6s %-48s %s (%d s)"
                .formatted(
                        drill.name(),
                        asked,
                        theirs,
                        finding.path("headline").asText(),
                        Duration.ofNanos(System.nanoTime() - start).toSeconds()));
    }

    private static void look(Browser browser, Drill drill) throws IOException {
        String page = "https://127.0.0.1:8006/";
        browser.open(page);
        browser.await("[data-code='" + drill.finding() + "']", "");
        for (String question : List.of("quorate", "members", "links", "changed", "next")) {
            assertThat(browser.text('#' + question).lines())
                    .as("%s in %s", question, drill.name())
                    .hasSizeGreaterThan(1);
        }
        assertThat(browser.requests()).allMatch(url -> url.startsWith(page));
        if (Boolean.getBoolean("interop.screenshots")) {
            browser.screenshot(Path.of("target/drills", drill.name() + ".png"));
        }
        // nobody is to ask meanwhile
        browser.open("about:blank");
    }

    /** All that corosync's own tools tell on that node. */
    private static String realTools(BootedMachine machine) {
        String quorum =
                machine.run("timeout 2 " + REAL + "corosync-quorumtool -s").stdout();
        Matcher state = Pattern.compile("(?s)Nodes: +(\\d+).*Quorate: +(\\w+)").matcher(quorum);
        if (!state.find()) {
            return "no answer";
        }
        long down = machine.run("timeout 2 " + REAL + "corosync-cfgtool -s")
                .stdout()
                .lines()
                .filter(line -> line.contains("disconnected"))
                .count();
        return "Nodes: " + state.group(1) + ", Quorate: " + state.group(2) + ", "
                + (down == 0 ? "all connected" : down + " disconnected");
    }
}
