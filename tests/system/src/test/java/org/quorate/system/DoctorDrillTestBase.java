package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Breaks a cluster of three machines in one way after another, and fixes it each time as the doctor suggests. */
abstract class DoctorDrillTestBase extends BootedMachinesTestBase {
    private static final String REAL = "/opt/real/usr/sbin/";
    private static final int PATIENCE_SECONDS = 180;

    private int restores;

    void prepareForDrills() {
        MachinePool.inParallel(room.all(), machine -> {
            // ssh accepts the host keys, as it would for an operator who has logged in on each node before.
            machine.output(
                    "echo StrictHostKeyChecking accept-new >/etc/ssh/ssh_config.d/drills.conf; dpkg-deb -x /var/cache/apt/archives/corosync_*.deb /opt/real");
            // The watchdog would kill a paused corosync before a slow drill has finished.
            machine.output(
                    "mkdir -p /run/systemd/system/corosync.service.d; printf '[Service]\\nWatchdogSec=0\\n' >/run/systemd/system/corosync.service.d/drills.conf; systemctl daemon-reload");
        });
    }

    /** Joins the second and the third machine to the first. */
    void completeCluster(Runnable duringTheLastJoin) throws IOException {
        two.output(add(two));
        CompletableFuture<String> join =
                CompletableFuture.supplyAsync(() -> three.output(add(three)), work -> new Thread(work).start());
        while (!join.isDone()) {
            duringTheLastJoin.run();
        }
        join.join();
        assertOneCluster(one, two, three);
        onAllMachines("save");
    }

    void healthyCluster() throws IOException {
        installed();
        prepareForDrills();
        one.output("pvecm create drills" + links(one));
        completeCluster(() -> Deadline.seconds(1).elapse());
        awaitHealth(one);
    }

    void clusterOnCorosync() throws IOException {
        healthyCluster();
        changeToRealCorosync();
    }

    /** Undoes {@link #prepareForDrills} and {@link #changeToRealCorosync}, one node at a time. */
    void changeBackToQuorate() {
        for (BootedMachine machine : room.all()) {
            machine.output(
                    "rm -r /etc/ssh/ssh_config.d/drills.conf /run/systemd/system/corosync.service{,.d};"
                            + " systemctl daemon-reload; systemctl restart corosync; readlink /proc/$(pidof corosync)/exe | grep quorate");
        }
        assertOneCluster(one, two, three);
    }

    void changeToRealCorosync() {
        MachinePool.inParallel(
                room.all(),
                machine -> machine.output(
                        "sed 's|/usr/sbin/|" + REAL
                                + "|' /opt/real/lib/systemd/system/corosync.service >/run/systemd/system/corosync.service;"
                                + " systemctl daemon-reload; systemctl restart corosync; readlink /proc/$(pidof corosync)/exe | grep /opt/real"));
        assertOneCluster(one, two, three);
    }

    static DoctorRunResult awaitDoctor(BootedMachine machine, String what, Predicate<DoctorRunResult> condition) {
        List<DoctorRunResult> visits = new ArrayList<>();
        Deadline.seconds(PATIENCE_SECONDS)
                .await(
                        "the doctor of " + machine + " to find " + what,
                        () -> visits.add(DoctorRunResult.to(machine)) && condition.test(visits.getLast()),
                        () -> visits.getLast().report().toPrettyString() + '\n' + machine.journal());
        return visits.getLast();
    }

    static DoctorRunResult awaitHealth(BootedMachine machine) {
        return awaitDoctor(machine, "nothing", DoctorRunResult::isHealthy);
    }

    /**
     * Returns one test for each drill. A drill that fails leaves a healthy cluster to the next one.
     *
     * @param isShownInBrowser chooses the drills whose finding must also appear on the dashboard
     */
    Stream<DynamicTest> tests(
            FaultInjectionDrill.Ring ring,
            List<FaultInjectionDrill> drills,
            Predicate<FaultInjectionDrill> isShownInBrowser) {
        assertThat(drills).isNotEmpty();
        note("%-22s %-6s %-48s %s"
                .formatted("drill", "asked", "corosync-quorumtool, corosync-cfgtool", "quorate doctor"));
        return drills.stream()
                .map(drill -> dynamicTest(drill.name() + " on " + ring, () -> {
                    try {
                        run(ring, drill, isShownInBrowser.test(drill));
                    } catch (IOException | RuntimeException | AssertionError failure) {
                        note(drill.name() + " failed; restoring the cluster");
                        restoreAfter(failure);
                        throw failure;
                    }
                }));
    }

    private void run(FaultInjectionDrill.Ring ring, FaultInjectionDrill drill, boolean isShownInBrowser)
            throws IOException {
        long start = System.nanoTime();
        BootedMachine broken = room.machine(drill.machine());
        BootedMachine asked = room.machine(drill.askedMachine());
        broken.output(drill.call("harm"));
        DoctorRunResult diagnosis = awaitDoctor(
                asked,
                drill.finding() + " first, in " + drill.name(),
                visit -> visit.namesFirst(drill.finding()) && (drill.needsManualAction() || visit.hasSeenAll()));
        JsonNode finding = diagnosis.findings().getFirst();
        String theirs = realTools(asked);
        if (isShownInBrowser) {
            lookAtDashboard(drill);
        }
        String command =
                drill.needsManualAction() ? "" : finding.path("command").asText();
        if (!drill.needsManualAction()) {
            asked.output(command);
            if (drill.needsTidying()) {
                // The drill's cleanup would fix the fault as well, so the test first checks that the doctor's command
                // has worked.
                awaitDoctor(
                        asked,
                        "it fixed, in " + drill.name(),
                        visit -> visit.isComplete() && !visit.codes().contains(drill.finding()));
            }
        }
        broken.output(drill.call("by_hand; tidy"));
        awaitHealth(asked);
        if (DrillRecording.IS_ON) {
            DrillRecording.write(ring, drill.name(), diagnosis.facts(), command);
        }
        note("%-22s %-6s %-48s %s (%d s)"
                .formatted(
                        drill.name(),
                        asked,
                        theirs,
                        finding.path("headline").asText(),
                        Duration.ofNanos(System.nanoTime() - start).toSeconds()));
    }

    /** Undoes whatever any drill can have done. If that fails too, the drill's own failure stays the one that is reported. */
    private void restoreAfter(Throwable failure) {
        try {
            restores++;
            onAllMachines("reset_machine " + 1000 * restores);
            onAllMachines("start_services");
            one.await("corosync-quorumtool -s | grep -E '^Nodes: +3$' && date >/etc/pve/word");
            one.output(FaultInjectionDrill.restoreCall("reset_cluster"));
            assertOneCluster(one, two, three);
            awaitHealth(one);
        } catch (IOException | RuntimeException | AssertionError notRestored) {
            failure.addSuppressed(notRestored);
        }
    }

    private void onAllMachines(String restoreFunction) throws IOException {
        String script = FaultInjectionDrill.restoreCall(restoreFunction);
        MachinePool.inParallel(room.all(), machine -> machine.output(script));
    }

    private void lookAtDashboard(FaultInjectionDrill drill) throws IOException {
        if (Browser.missing().isPresent()) {
            note("the dashboard is not looked at: " + Browser.missing().orElseThrow());
            return;
        }
        try (Browser browser = new Browser(one.network().inside(List.of()))) {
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
        }
    }

    /** Summarizes what corosync's own tools report on a node. */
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
