package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Units that would run twice if only their own cgroup were blocked, stopped and contained. */
@Tag("soak")
class HaUnitHazardsTest extends HaLeaseTestBase {
    private static final String MOUNTED = "mountpoint -q /srv/my-data";

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    @Test
    @MachineTestStep(from = "fiveUnits", to = "fiveUnits")
    @Order(1)
    void aMountIsOnlyWhereItsUnitIsAndOnlyThatNodeRestartsIt() throws IOException {
        String unit = "app1.service";
        nodes().forEach(node -> node.output("echo 'tmpfs /srv/my-data tmpfs noauto' >>/etc/fstab"));
        override(unit, "[Unit]\nRequiresMountsFor=/srv/my-data");
        assertThat(add(unit)).contains("with it: srv-my\\x2ddata.mount.", "Containment: pause or kill");
        BootedMachine first = awaitRunning(unit);
        BootedMachine second = first.equals(two) ? three : two;

        refused(second, "systemctl start " + unit);
        second.output("! " + MOUNTED);
        for (int i = 0; i < 3; i++) {
            first.output("systemctl restart " + unit + " && " + MOUNTED);
        }
        assertThat(awaitRunning(unit)).isEqualTo(first);
        assertThat(log.runs()).hasSizeLessThanOrEqualTo(4);

        one.output("ha-manager relocate systemd:" + unit + ' ' + second);
        second.await(MOUNTED);
        first.output("! systemctl restart " + unit + " && ! " + MOUNTED);

        isolateOwnerOf(unit);
        second.output("! systemctl start " + unit + " && ! " + MOUNTED);
        assertNoReset();
        bringBack(second, unit);
    }

    @Test
    @MachineTestStep(from = "fiveUnits", to = "fiveUnits")
    @Order(2)
    void aTransientUnitNeedsAStopCommandAndAReset() throws IOException {
        String unit = "app2.service";
        override(unit, startThrough("systemd-run"));
        assertThat(refused(one, "ha-manager add systemd:" + unit)).contains("systemd-run", "add an ExecStop=");
        override(unit, "ExecStop=systemctl stop transient");
        assertThat(add(unit)).contains("Containment: reset, because");

        BootedMachine first = awaitRunning(unit);
        int runs = log.runs().size();
        first.output("systemctl kill -s KILL " + unit);
        awaitHa("a restart", () -> log.runs().size() > runs);

        BootedMachine victim = isolateOwnerOf(unit);
        assertThat(victim.wasReset()).isTrue();
        bringBack(victim, unit);
    }

    @Test
    @MachineTestStep(from = "fiveUnits", to = "fiveUnits")
    @Order(3)
    void aUnitThatIsEnabledOnAnAbsentNodeWaitsForThatNode() throws IOException {
        String unit = "app3.service";
        nodes().forEach(node -> node.output("systemctl enable " + unit));
        two.output("sync -f /etc");
        two.pullThePlug();
        one.await("grep '\"" + two + "\".*\"online\": 0' /etc/pve/.members");
        assertThat(refused(one, "ha-manager add systemd:" + unit)).contains("starts at boot", "absent " + two);

        running().forEach(node -> node.output("systemctl disable " + unit));
        assertThat(add(unit)).contains("not started while " + two);
        one.await("ha-manager confirm-off " + two);
        Deadline.in(FAILOVER_TIME).elapse();
        assertThat(log.latest(unit)).isEmpty();

        two.bootAgain();
        assertThat(awaitRunning(unit)).isEqualTo(two);
    }

    @Test
    @MachineTestStep(from = "fiveUnits", to = "fiveUnits")
    @Order(4)
    void workInAnotherUnitStartsNowhereElseAfterItsStopHasFailed() {
        String unit = "app5.service";
        // With an active timer, the worker looks like something that systemd has started by itself.
        override("worker.service", "[Service]\nExecStart=/bin/bash /media/logging-service.sh " + unit);
        override("worker.timer", "[Timer]\nOnActiveSec=1d");
        nodes().forEach(node -> node.output("systemctl start worker.timer"));
        override(unit, """
                [Service]
                Type=oneshot
                Restart=no
                RemainAfterExit=yes
                ExecStart=
                ExecStart=systemctl start worker
                ExecStop=-systemctl stop misspelled""");
        assertThat(add(unit)).contains("Containment: reset, because");
        BootedMachine owner = awaitRunning(unit);
        one.output("ha-manager relocate systemd:" + unit + ' ' + (owner.equals(two) ? three : two));
        owner.await("test -e /run/quorate/ha/unstopped/" + unit);
        assertThat(awaitRunning(unit)).isEqualTo(owner);
        one.output("ha-manager set systemd:" + unit + " --state stopped");
        awaitState(unit, "error");
        assertThat(nodeOf(unit)).isEqualTo(owner);

        owner.output("systemctl stop worker && rm /run/quorate/ha/unstopped/" + unit);
        override(unit, "ExecStop=\nExecStop=-systemctl stop worker");
        one.output("ha-manager cleanup systemd:" + unit);
        awaitState(unit, "stopped");
        one.output("ha-manager set systemd:" + unit + " --state started");
        awaitRunning(unit);
        stop(unit);
    }

    @Test
    @MachineTestStep(from = "fiveUnits", to = "fiveUnits")
    @Order(5)
    void workThatHasAlreadyEndedIsNoErrorNextToAnUnrelatedContainer() {
        HaWorkloadTestBase.provideScripts(room);
        HaWorkloadTestBase.setUp(two, "container");
        HaWorkloadTestBase.setUp(two, "libvirt_guest");
        two.output(
                "sed '/<disk/,/<.disk/d; /qemu:arg/d' /etc/libvirt/counter.xml >/tmp/guest.xml && virsh define /tmp/guest.xml");
        String run = "docker run --rm --network host %s app busybox sleep 999";
        String oneshot = "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=";
        override(
                "attached.service",
                "[Service]\nExecStart=" + run.formatted("--name %n")
                        + "\nExecStop=docker stop -t 1 %n\nExecStop=docker rm %n");
        override("detached.service", oneshot + run.formatted("-d --name gone") + "\nExecStop=-docker stop gone");
        override(
                "guest.service",
                oneshot + "virsh start counter\nExecStop=-virsh shutdown counter\nExecStop=-virsh destroy counter");
        List<String> units = List.of("attached.service", "detached.service", "guest.service");
        List<String> sids = units.stream().map(unit -> "systemd:" + unit).toList();
        two.output("systemctl start " + String.join(" ", units));
        units.forEach(this::add);
        awaitStarted(sids, List.of(two));

        two.output(run.formatted("-d --name unrelated") + " && docker kill gone && virsh destroy counter");
        units.forEach(this::stop);

        assertThat(two.output("docker ps --format {{.Names}}")).isEqualToIgnoringNewLines("unrelated");

        // Without --force, this command fails and leaves the container running.
        override("detached.service", "ExecStop=\nExecStop=-docker rm gone");
        one.output("ha-manager set systemd:detached.service --state started");
        two.await("systemctl is-active detached.service");
        one.output("ha-manager set systemd:detached.service --state stopped");
        awaitState("detached.service", "error");
        two.output("docker kill unrelated gone && rm /run/quorate/ha/unstopped/detached.service");
        one.output("ha-manager cleanup systemd:detached.service");
        awaitState("detached.service", "stopped");
    }

    @Test
    @MachineTestStep(from = "fiveUnits")
    @Order(6)
    void theGuardFindsWorkThatAnUnknownProgramHasHandedOver() {
        String unit = "app4.service";
        nodes().forEach(node -> node.output("cp /usr/bin/systemd-run /usr/local/bin/launcher"));
        override(unit, startThrough("launcher"));
        assertThat(add(unit)).contains("or a reset if");

        assertThat(isolateOwnerOf(unit).isOn()).isFalse();
    }

    private static String startThrough(String program) {
        return "[Service]\nExecStart=\nExecStart=" + program
                + " --wait --collect --unit=transient /bin/bash /media/logging-service.sh %n";
    }

    private void override(String unit, String lines) {
        nodes().forEach(node -> node.output(
                "echo '" + lines + "' >>/etc/systemd/system/" + unit + " && systemctl daemon-reload && sync -f /etc"));
    }

    private String add(String unit) {
        String output = one.output("ha-manager add systemd:" + unit + " 2>&1");
        note("  " + output.strip());
        assertThat(output).doesNotContain("could not be examined");
        return output;
    }

    private BootedMachine awaitRunning(String unit) {
        Instant since = Instant.now();
        awaitHa(
                unit + " to run",
                () -> log.latest(unit)
                        .filter(run -> run.last().isAfter(since) && running().contains(named(run.node())))
                        .filter(run -> isStartedOn(run.node(), managerStatus().at("/service_status/systemd:" + unit)))
                        .isPresent());
        return nodeOf(unit);
    }

    /** Returns the isolated node, once the unit runs on another one. */
    private BootedMachine isolateOwnerOf(String unit) {
        BootedMachine owner = awaitRunning(unit);
        owner.await(HaTestService.isLeased(owner));
        awaitLeases();
        owner.unplug();
        assertThat(awaitRunning(unit)).isNotEqualTo(owner);
        return owner;
    }

    private void bringBack(BootedMachine victim, String unit) throws IOException {
        victim.plug();
        if (!victim.isOn()) {
            victim.bootAgain();
        }
        assertOneCluster(one, two, three);
        stop(unit);
    }

    private void stop(String unit) {
        one.output("ha-manager set systemd:" + unit + " --state stopped");
        awaitState(unit, "stopped");
    }
}
