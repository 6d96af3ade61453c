package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.system.FaultInjectionDrill.ClusterKind;
import org.quorate.system.FaultInjectionDrill.Ring;

/** Breaks a cluster in one way after another, and fixes it each time as the doctor suggests. */
abstract class DoctorDrillTestBase extends BootedMachinesTestBase {
    private static final String REAL = "/opt/real/usr/sbin/";
    private static final Path DEBUGGING_OUTPUT = Path.of("target/drills");

    /** The cluster on the machines; {@code null} while they are bare. */
    private @Nullable ClusterKind kind;

    private Ring runningRing = Ring.QUORATE;

    /** Returns how long each step of a drill may take. It is ample, because other tests load the host. */
    Duration patience() {
        return Duration.ofMinutes(12);
    }

    @Override
    void replaceMachines() throws IOException {
        kind = null;
        runningRing = Ring.QUORATE;
        super.replaceMachines();
    }

    void prepareForDrills() {
        MachinePool.inParallel(room.all(), machine -> {
            machine.output("dpkg-deb -x /var/cache/apt/archives/corosync_*.deb /opt/real");
            // The watchdog would kill a paused corosync before a slow drill has finished.
            machine.output(
                    "mkdir -p /etc/systemd/system/corosync.service.d; printf '[Service]\\nWatchdogSec=0\\n' >/etc/systemd/system/corosync.service.d/drills.conf; systemctl daemon-reload");
        });
    }

    /** Joins the second and the third machine to the first. */
    void completeCluster(Runnable duringTheLastJoin) {
        two.output(add(two));
        CompletableFuture<String> join =
                CompletableFuture.supplyAsync(() -> three.output(add(three)), work -> new Thread(work).start());
        while (!join.isDone()) {
            duringTheLastJoin.run();
        }
        join.join();
        assertOneCluster(one, two, three);
        kind = ClusterKind.THREE;
    }

    void healthyCluster() throws IOException {
        createCluster(ClusterKind.THREE);
    }

    void createCluster(ClusterKind wanted) throws IOException {
        kind = wanted;
        BootedMachine[] nodes = nodes().toArray(BootedMachine[]::new);
        new DiskSnapshot(image(), "drills-" + wanted.nodes).boot(room, () -> {
            installed();
            prepareForDrills();
            one.output("pvecm create drills" + links(one));
            nodes().stream().skip(1).forEach(joiner -> joiner.output(add(joiner)));
            assertOneCluster(nodes);
        });
        assertOneCluster(nodes);
        if (wanted == ClusterKind.QDEVICE) {
            three.output("systemctl enable --now corosync-qnetd");
            one.output("pvecm qdevice setup --invite " + three.output("quorate qnetd invite drills"));
            one.await(BOTH_VOTE);
            // Advice about qnetd logs in there, as an operator who has used ssh-copy-id can.
            three.output("mkdir -p /root/.ssh; rm -f /root/.ssh/authorized_keys; echo "
                    + TextFormatting.quoted(one.output("cat /root/.ssh/id_*.pub")) + " >/root/.ssh/authorized_keys");
            one.output("ssh-keyscan " + three.address(0) + " >>/root/.ssh/known_hosts");
        } else if (wanted == ClusterKind.TWO_NODE) {
            one.output(FaultInjectionDrill.commonFunctions(wanted)
                    + "publish 's/provider: corosync_votequorum/&\\n  two_node: 1/'");
            nodes().forEach(node -> node.await("corosync-quorumtool -s | grep 2Node"));
        }
        addServices();
        awaitHealth(one);
    }

    /** Gives a new cluster the HA services that its drills need. */
    void addServices() {}

    /** Each machine has a database of its own, which the doctor would rightly report as data that cannot follow the service. */
    void acceptLocalDatabases() {
        nodes().forEach(node -> node.output("touch /var/lib/postgresql/.quorate-local"));
    }

    private List<BootedMachine> nodes() {
        return room.all().subList(0, Objects.requireNonNull(kind).nodes);
    }

    /** Keeps the present cluster if it is fit for a drill, and otherwise creates one on new machines. */
    private void provide(ClusterKind wanted, Ring ring) throws IOException {
        if (areMachinesSpent() || (kind != null && kind != wanted) || (runningRing != ring && ring == Ring.QUORATE)) {
            replaceMachines();
        }
        if (kind == null) {
            createCluster(wanted);
        }
        if (runningRing != ring) {
            changeToRealCorosync();
            awaitHealth(one);
        }
    }

    void clusterOnCorosync() throws IOException {
        healthyCluster();
        changeToRealCorosync();
    }

    /** Undoes {@link #prepareForDrills} and {@link #changeToRealCorosync}, one node at a time. */
    void changeBackToQuorate() {
        for (BootedMachine machine : room.all()) {
            machine.output(
                    "rm -r /run/systemd/system/corosync.service /etc/systemd/system/corosync.service.d;"
                            + " systemctl daemon-reload; systemctl restart corosync; readlink /proc/$(pidof corosync)/exe | grep quorate");
        }
        runningRing = Ring.QUORATE;
        assertOneCluster(one, two, three);
    }

    void changeToRealCorosync() {
        MachinePool.inParallel(
                nodes(),
                machine -> machine.output(
                        "sed 's|/usr/sbin/|" + REAL
                                + "|' /opt/real/lib/systemd/system/corosync.service >/run/systemd/system/corosync.service;"
                                + " systemctl daemon-reload; systemctl restart corosync; readlink /proc/$(pidof corosync)/exe | grep /opt/real"));
        runningRing = Ring.COROSYNC;
        assertOneCluster(nodes().toArray(BootedMachine[]::new));
    }

    DoctorRunResult awaitDoctor(BootedMachine machine, String what, Predicate<DoctorRunResult> condition) {
        List<DoctorRunResult> visits = new ArrayList<>();
        // Each visit starts a JVM and makes all nodes collect their facts.
        if (!Deadline.slowlyPolled(patience())
                .isMetBy(() -> visits.add(DoctorRunResult.to(machine)) && condition.test(visits.getLast()))) {
            throw new AssertionError("the doctor of " + machine + " did not find " + what + " within "
                    + patience().toSeconds() + " s, but " + visits.getLast().codes() + '\n'
                    + visits.getLast().report().toPrettyString() + '\n' + machine.journal());
        }
        return visits.getLast();
    }

    DoctorRunResult awaitHealth(BootedMachine machine) {
        // The warning about two_node is true of every such cluster.
        // That about lease-in-vms is true if the host is a VM.
        List<String> inherent = kind == ClusterKind.TWO_NODE
                ? List.of("QR-QUORUM-006")
                : kind == ClusterKind.HA ? List.of("QR-HA-013") : List.of();
        return awaitDoctor(machine, "the cluster healthy", visit -> visit.isHealthyExceptFor(inherent));
    }

    /** Returns a test that the doctor finds nothing in a new cluster. */
    DynamicTest healthTest(String name, ClusterKind wanted, Ring ring) {
        return isolatedTest(name, wanted, ring, () -> record(ring, name, awaitHealth(one), ""));
    }

    /**
     * Returns one test for each drill.
     *
     * @param isShownInBrowser chooses the drills whose finding must also appear on the dashboard
     */
    Stream<DynamicTest> tests(
            Ring ring, List<FaultInjectionDrill> drills, Predicate<FaultInjectionDrill> isShownInBrowser) {
        assertThat(drills).isNotEmpty();
        note("%-22s %-6s %-48s %s"
                .formatted("drill", "asked", "corosync-quorumtool, corosync-cfgtool", "quorate doctor"));
        return drills.stream()
                .map(drill -> isolatedTest(
                        drill.name(), drill.cluster(), ring, () -> run(ring, drill, isShownInBrowser.test(drill))));
    }

    /** A test that fails can have left anything behind, so the next one gets new machines. */
    private DynamicTest isolatedTest(String name, ClusterKind wanted, Ring ring, Executable test) {
        return dynamicTest(name + " on " + ring, () -> {
            try {
                provide(wanted, ring);
                test.execute();
            } catch (IOException | RuntimeException | AssertionError failure) {
                spendMachines();
                note(name + " failed; its reports are in " + DEBUGGING_OUTPUT + ": "
                        + failure.toString().lines().findFirst().orElse(""));
                keepReports(name + '-' + ring, failure);
                throw failure;
            }
        });
    }

    private void keepReports(String prefix, Throwable failure) {
        for (BootedMachine machine : room.all()) {
            try {
                Files.copy(
                        DoctorRunResult.writeReport(machine),
                        Files.createDirectories(DEBUGGING_OUTPUT).resolve(prefix + '-' + machine + ".zip"),
                        StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException | RuntimeException | AssertionError noReport) {
                failure.addSuppressed(noReport);
            }
        }
    }

    private void run(Ring ring, FaultInjectionDrill drill, boolean isShownInBrowser) throws IOException {
        long start = System.nanoTime();
        BootedMachine broken = room.machine(drill.machine());
        BootedMachine asked = room.machine(drill.askedMachine());
        runWithoutTerminal(broken, drill.call("harm"));
        drill.unpluggedLinks().forEach(broken::unplug);
        DoctorRunResult diagnosis = awaitDiagnosis(asked, drill);
        JsonNode finding = diagnosis.findings().getFirst();
        String theirs = realTools(asked);
        // A machine whose HTTPS port is the fault serves no dashboard, and the dashboards of the others cannot query
        // it.
        boolean isPortBroken = drill.finding().equals("QR-SVC-008");
        if (isShownInBrowser && !isPortBroken && nodes().contains(asked)) {
            lookAtDashboard(drill.namesAskedMachine() ? asked : one, drill);
        }
        String command = drill.needsManualAction() ? "" : diagnosis.firstCommand();
        fix(drill, command);
        record(ring, drill.name(), diagnosis, command);
        note("%-22s %-6s %-48s %s (%d s)"
                .formatted(
                        drill.name(),
                        asked,
                        theirs,
                        finding.path("headline").asText(),
                        Duration.ofNanos(System.nanoTime() - start).toSeconds()));
    }

    private DoctorRunResult awaitDiagnosis(BootedMachine asked, FaultInjectionDrill drill) {
        DoctorRunResult diagnosis = awaitDoctor(
                asked,
                drill.finding() + " first" + (drill.needsCommand() ? ", with a command," : "")
                        + (drill.furtherFindings().isEmpty() ? "" : " and " + drill.furtherFindings()),
                visit -> visit.namesFirst(drill.finding())
                        && drill.acceptsHeadline(
                                visit.findings().getFirst().path("headline").asText())
                        && visit.codes().containsAll(drill.furtherFindings())
                        && (drill.needsManualAction() || visit.hasSeenAll())
                        // One end of a link notices a fault before the other, and only the other may know the command.
                        && (!drill.needsCommand() || !visit.firstCommand().isEmpty()));
        for (Pattern forbidden : drill.forbiddenAdvice()) {
            assertThat(diagnosis.advice())
                    .as("advice that matches %s", forbidden)
                    .noneMatch(forbidden.asPredicate());
        }
        return diagnosis;
    }

    private void fix(FaultInjectionDrill drill, String command) throws IOException {
        BootedMachine broken = room.machine(drill.machine());
        BootedMachine asked = room.machine(drill.askedMachine());

        if (!command.isEmpty()) {
            runWithoutTerminal(asked, command);
        }
        if (!drill.unpluggedLinks().isEmpty()) {
            broken.plug();
        }
        if (!command.isEmpty() && (drill.needsTidying() || drill.spendsCluster())) {
            // The drill's cleanup would fix the fault as well, so the test first checks that the doctor's command has
            // worked.
            awaitDoctor(
                    asked,
                    drill.finding() + " fixed",
                    visit -> visit.isComplete() && !visit.codes().contains(drill.finding()));
        }
        runWithoutTerminal(broken, drill.call("by_hand; tidy"));
        if (drill.spendsCluster()) {
            spendMachines();
        } else {
            awaitHealth(nodes().contains(asked) ? asked : one);
        }
    }

    /** The new session has no controlling terminal, so not even ssh can ask a question. */
    private void runWithoutTerminal(BootedMachine machine, String script) {
        machine.output("setsid --wait timeout --verbose --kill-after 5 "
                + patience().toSeconds() + " bash -c " + TextFormatting.quoted(script) + " </dev/null");
    }

    private static void record(Ring ring, String name, DoctorRunResult result, String command) throws IOException {
        if (result.archive() != null) {
            DrillRecording.write(ring, name, result.archive(), command);
        }
    }

    private void lookAtDashboard(BootedMachine asked, FaultInjectionDrill drill) throws IOException {
        if (Browser.missing().isPresent()) {
            note("the dashboard is not looked at: " + Browser.missing().orElseThrow());
            return;
        }
        try (Browser browser = new Browser(asked.network().inside(List.of()))) {
            String page = "https://127.0.0.1:8006/";
            browser.open(page);
            browser.await("#log-in:not([hidden])", "Log in");
            browser.click("#log-in");
            browser.await("#login[open]", "Log in");
            browser.press(BootedMachine.PASSWORD + "\uE007");
            // The dialog covers the page until the login succeeds, which takes longer while pmxcfs hangs.
            browser.await("#logout", "Log out");
            browser.await("#findings-section", "Findings");
            browser.click("#findings-section > summary");
            browser.await("[data-code='" + drill.finding() + "']", "");
            for (String question : List.of("quorate", "members", "links", "changed", "next")) {
                assertThat(browser.text('#' + question).lines())
                        .as("%s in %s", question, drill.name())
                        .hasSizeGreaterThan(1);
            }
            assertThat(browser.requests()).allMatch(url -> url.startsWith(page));
            if (Boolean.getBoolean("interop.screenshots")) {
                browser.screenshot(DEBUGGING_OUTPUT.resolve(drill.name() + ".png"));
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
