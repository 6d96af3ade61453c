package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Power failures, with Debian's NUT as the manual sets it up. Its dummy driver reads the state of the UPS from a file. */
@Tag("soak")
class HaUpsTest extends HaLeaseTestBase {
    private static final List<String> DATABASES = List.of("rows1.service", "rows2.service", "rows3.service");

    private static final Pattern FILE_OF_RECIPE =
            Pattern.compile("(?s)```\n# (/etc/nut/\\S+) on (the primary|a secondary)\n(.*?)```");

    /** The wait of nodes that have just booted, while another one is missing. */
    private static final Duration COLD_WAIT = Duration.ofSeconds(100);

    @Override
    Path image() {
        return MachinePool.upsImage();
    }

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    void onAUps() throws IOException {
        fiveUnits();
        Files.copy(
                Path.of("src/test/resources/ha/rows-service.sh"), room.media().resolve("rows-service.sh"));
        nodes().forEach(node -> DATABASES.forEach(unit -> node.output(
                "printf '[Service]\\nExecStart=/bin/bash /media/rows-service.sh %%n\\n' >/etc/systemd/system/"
                        + unit)));
        DATABASES.forEach(unit -> one.output("ha-manager add systemd:" + unit));
        addServices();
        awaitDatabases();
        setUps("OL");
        String manual = Files.readString(Path.of(JavaCommand.SOURCES + "/docs/operating/ups.md"));
        List<MatchResult> files = FILE_OF_RECIPE.matcher(manual).results().toList();
        assertThat(files).hasSize(7);
        for (MatchResult file : files) {
            String text = file.group(3)
                    .replace("192.0.2.1", one.address(0))
                    .replace("usbhid-ups", "dummy-ups")
                    .replace("port = auto", "port = /srv/shared/ups.seq");
            (file.group(2).equals("the primary") ? List.of(one) : List.of(two, three))
                    .forEach(node -> node.output("cat >" + file.group(1) + " <<'END'\n" + text + "END"));
        }
        one.output("systemctl restart nut-driver-enumerator nut-server nut-monitor");
        List.of(two, three).forEach(node -> node.output("systemctl restart nut-monitor"));
    }

    private void setUps(String status) throws IOException {
        Files.writeString(room.shared().resolve("ups.seq"), "ups.status: " + status + "\nTIMER 1\n");
    }

    /** Lets the mains fail, and waits until every node that is on knows that. */
    private void failMains() throws IOException {
        one.await("[ $(upsc -c ups@127.0.0.1 | wc -l) = " + running().size() + " ]");
        one.output("date +%N | tee /srv/shared/last-write >/etc/pve/last-write");
        setUps("OB");
        running().forEach(node -> node.await("journalctl -q -b -u nut-monitor | grep 'on battery'"));
    }

    private void awaitDatabases() {
        awaitStarted(DATABASES.stream().map(unit -> "systemd:" + unit).toList(), running());
    }

    private Map<String, BootedMachine> placement() {
        return UNITS.stream().collect(Collectors.toMap(unit -> unit, this::nodeOf));
    }

    private void awaitOff(String cause, List<BootedMachine> machines) {
        Instant began = Instant.now();
        Deadline.slowlyPolled(Duration.ofSeconds(45))
                .await(machines + " to power off", () -> machines.stream().noneMatch(BootedMachine::isOn));
        note("  " + cause + ": " + machines + " are off after " + secondsBetween(began, Instant.now()) + " s");
        assertThat(room.all()).noneMatch(BootedMachine::wasReset);
    }

    private void awaitCleanShutdown(String cause) throws IOException {
        awaitOff(cause, nodes());
        assertThat(nodes()).allSatisfy(node -> assertThat(node.watchdogEvents()).endsWith("disarmed"));
        for (String unit : DATABASES) {
            assertThat(room.shared().resolve(unit + ".stored"))
                    .isNotEmptyFile()
                    .hasSameTextualContentAs(room.shared().resolve(unit + ".acknowledged"));
        }
        setUps("OL");
    }

    /** Powers the machines on, and returns how long it has taken until the last of these units has run again. */
    private Duration boot(List<BootedMachine> machines, List<String> units) throws IOException {
        Instant began = Instant.now();
        for (BootedMachine machine : machines) {
            machine.pullThePlug();
            machine.plug();
            machine.powerOn();
        }
        machines.forEach(BootedMachine::awaitBoot);
        awaitHa(
                units + " to start",
                () -> units.stream().allMatch(unit -> startOf(unit).isAfter(began)));
        Duration time = Duration.between(
                began, units.stream().map(this::startOf).max(Instant::compareTo).orElseThrow());
        note("  " + machines + " run their services " + time.toSeconds() + " s after the power is on");
        return time;
    }

    private Instant startOf(String unit) {
        return log.latest(unit).orElseThrow().first();
    }

    private void assertEachHasStartedOnce(Map<String, BootedMachine> placement, int earlierRuns) {
        awaitAllServices();
        awaitDatabases();
        assertThat(placement()).isEqualTo(placement);
        assertThat(log.runs()).hasSize(earlierRuns + UNITS.size());
        nodes().forEach(node -> node.output("cmp /srv/shared/last-write /etc/pve/last-write"));
        assertNoReset();
    }

    private List<String> unitsOfOneAndTwo() {
        return UNITS.stream().filter(unit -> !nodeOf(unit).equals(three)).toList();
    }

    @Test
    @MachineTestStep(from = "onAUps", to = "onAUps")
    @Order(1)
    void allNodesGoAtOnceAndTwoOfThemStartWithoutTheThird() throws IOException {
        Map<String, BootedMachine> placement = placement();
        int earlierRuns = log.runs().size();
        failMains();
        setUps("OB LB");
        awaitCleanShutdown("all at once");

        assertThat(boot(List.of(one, two), unitsOfOneAndTwo())).isLessThan(COLD_WAIT);
        boot(List.of(three), unitsOn(three));
        assertEachHasStartedOnce(placement, earlierRuns);
    }

    @Test
    @MachineTestStep(from = "onAUps", to = "onAUps")
    @Order(2)
    void theSwitchDiesFirst() throws IOException {
        Map<String, BootedMachine> placement = placement();
        int earlierRuns = log.runs().size();
        failMains();
        nodes().forEach(BootedMachine::unplug);
        setUps("OB LB");
        awaitCleanShutdown("the switch is dead");

        boot(nodes(), UNITS);
        assertEachHasStartedOnce(placement, earlierRuns);
    }

    @Test
    @MachineTestStep(from = "onAUps", to = "onAUps")
    @Order(3)
    void thePowerReturnsMidway() throws IOException {
        Map<String, BootedMachine> placement = placement();
        int earlierRuns = log.runs().size();
        failMains();
        setUps("OB LB");
        two.await("test -e /run/quorate/shutdown");
        setUps("OL");
        awaitCleanShutdown("the power returns");

        // The order is still in /etc/pve, and must not take the nodes down again.
        boot(nodes(), UNITS);
        assertEachHasStartedOnce(placement, earlierRuns);
    }

    @Test
    @MachineTestStep(from = "onAUps")
    @Order(4)
    void theNodesGoInTiers() throws IOException {
        failMains();
        three.output("systemctl poweroff --no-block");
        awaitOff("the first tier", List.of(three));
        awaitAllServices();
        awaitDatabases();
        Map<String, BootedMachine> placement = placement();
        int earlierRuns = log.runs().size();
        setUps("OB LB");
        awaitCleanShutdown("the second tier");

        boot(nodes(), UNITS);
        assertEachHasStartedOnce(placement, earlierRuns);
    }

    @Test
    @MachineTestStep(from = "threeNodes")
    @Order(5)
    void withoutHaResourcesTheGuestsOfAllNodesStopBeforeCephAndTheDeadlineHolds() throws IOException {
        String unit =
                "systemd-run -p RemainAfterExit=yes -p TimeoutStopSec=infinity --unit %s -p 'ExecStop=/bin/sh -c \"%s\"' true";
        two.output(unit.formatted("pve-guests -p RefuseManualStop=yes", "sleep 15; echo guests >>/srv/shared/stops"));
        one.output(unit.formatted("ceph-osd", "echo ceph >>/srv/shared/stops"));
        three.output(unit.formatted("hanging", "sleep 1d"));
        three.output("printf '#!/bin/sh\\nexec sleep 1d' >/usr/local/bin/sync && chmod +x /usr/local/bin/sync");

        assertThat(one.output("ha-manager shutdown --deadline 75")).contains("power off: pvhp1, pvhp2, pvhp3.");
        awaitOff("without HA resources", List.of(one, two));
        assertThat(room.shared().resolve("stops")).hasContent("guests\nceph");
        awaitOff("a unit hangs", List.of(three));

        one.bootAgain();
        one.output("systemctl stop pve-cluster; systemd-run ha-manager shutdown");
        awaitOff("without quorum and /etc/pve", List.of(one));
    }

    @Test
    @MachineTestStep(from = "threeNodes")
    @Order(6)
    void guestsThatIgnoreTheRequestDoNotUseUpTheTimeOfTheLastOne() throws IOException {
        installProxmoxStandIns();
        two.output("""
                mkdir -p /etc/pve/local/lxc /var/log/pve /run/qemu-server
                ln -s /srv/shared/calls /var/log/pve/calls
                sed /^alarm/d /media/perl/bin/fake-guest | install /dev/stdin /usr/bin/fake-guest
                for order in 1 2 3; do
                    echo "startup: order=$order" >/etc/pve/local/lxc/20$order.conf
                    [ $order = 1 ] || echo 'tags: deaf' >>/etc/pve/local/lxc/20$order.conf
                    systemd-run -p Type=forking fake-guest -container 20$order -pidfile /var/run/qemu-server/20$order.pid
                done
                """);
        one.output("ha-manager shutdown --deadline 90");
        Deadline.in(Duration.ofSeconds(30)).elapse();
        awaitOff("two guests ignore the request", nodes());
        assertThat(Files.readAllLines(room.shared().resolve("calls")))
                .map(call -> call.replaceAll(".*vm_(\\w+) .*vmid=", "$1 "))
                .containsExactly("shutdown 203", "stop 203", "shutdown 202", "stop 202", "shutdown 201");
    }
}
