package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the stop of an OCF agent spares the node, and that a status is fooled neither by a clock nor by a stale /etc/pve. */
@Tag("soak")
class HaAgentsAndStatusTest extends HaLeaseTestBase {
    private static final String STALE = "/etc/pve on this node is stale, because it no longer follows the cluster: ";
    private static final String DAEMONS = "corosync pmxcfs quorate-ha watchdog-mux quorate-api";
    private static final String UNIT_PIDS =
            "systemctl show --value -p MainPID corosync pve-cluster quorate-ha watchdog-mux quorate-api";
    private static final List<String> QUERIES = List.of(
            "ha-manager status",
            "ha-manager config",
            "pvecm status",
            "pvecm nodes --json",
            "pvesh get /cluster/status",
            "quorate status",
            "quorate rolling status",
            "quorate fs verify");

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    /** Creates a cluster in which each manager has a clock that /run/clock steps. */
    void steppedClocks() throws IOException {
        fiveUnits();
        for (BootedMachine node : nodes()) {
            node.output("""
                    set -e
                    echo +0 >/run/clock
                    mkdir -p /run/systemd/system/quorate-ha.service.d
                    printf '[Service]\\nEnvironment=LD_PRELOAD=%s FAKETIME_TIMESTAMP_FILE=/run/clock FAKETIME_CACHE_DURATION=1 %s\\n' \\
                        /usr/lib/*/faketime/libfaketimeMT.so.1 'DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0' \\
                        >/run/systemd/system/quorate-ha.service.d/clock.conf
                    systemctl daemon-reload""");
        }
    }

    void services() throws IOException {
        steppedClocks();
        addServices();
    }

    @Test
    @MachineTestStep(from = "threeNodes")
    @Order(1)
    void everyStatusReportsLocalModeAndAHangingPmxcfs() {
        QUERIES.forEach(query -> assertThat(three.run(query).stderr()).as(query).isEmpty());

        three.output("kill -STOP $(pidof pmxcfs)");
        for (String query : List.of("ha-manager status", "pvecm status", "quorate status")) {
            three.await("{ timeout -s KILL 10 " + query + " >/tmp/out 2>&1; grep 'is stale.*pmxcfs hangs' /tmp/out; }");
        }
        three.output(
                "kill -CONT $(pidof pmxcfs) && systemctl stop pve-cluster && systemd-run --unit local pmxcfs -l -f");
        three.await("test -L /etc/pve/local");
        assertEveryQueryWarns(three, "pmxcfs runs in local mode");
    }

    @Test
    @MachineTestStep(from = "services", to = "services")
    @Order(2)
    void theRelocationOfABindMountKillsOnlyItsUsers() {
        nodes().forEach(node -> node.output("mkdir -p /run/source /srv/bound"));
        one.output("ha-manager add ocf:bound --agent heartbeat:Filesystem"
                + " --params 'device=/run/source directory=/srv/bound fstype=none options=bind'");
        awaitStarted(List.of("ocf:bound"), nodes());
        BootedMachine home = serverOf("ocf:bound");
        home.output("systemd-run --unit stray --working-directory /srv/bound sleep 1000");
        home.output("systemd-run --unit bystander --working-directory /run sleep 1000");
        home.await("test $(readlink /proc/$(" + mainPid("stray") + ")/cwd) = /srv/bound");
        String others = UNIT_PIDS + " systemd-journald dbus bystander";
        String before = home.output(others);

        relocate("ocf:bound", home);

        home.output("! mountpoint /srv/bound && ! systemctl is-active stray");
        assertThat(home.output(others)).isEqualTo(before);
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "services", to = "services")
    @Order(3)
    void noStopCanSignalTheDaemons() {
        nodes().forEach(node -> node.output("""
                set -e
                mkdir /usr/lib/ocf/resource.d/test
                cat >/usr/lib/ocf/resource.d/test/Reckless <<'END'
                #!/bin/sh
                case $1 in
                start) touch /run/reckless ;;
                monitor) [ -e /run/reckless ] || exit 7 ;;
                stop)
                    for name in %s decoy; do
                        # The filter knows only the threads that are older than the stop.
                        for task in $(ls /proc/$(pidof -s $name)/task); do [ $task -gt $$ ] || kill -KILL $task; done
                        pkill -KILL -x $name
                        killall -KILL $name
                    done
                    killall other-decoy
                    fuser -k /run/pve-cluster/control.sock
                    rm /run/reckless ;;
                esac
                END
                chmod +x /usr/lib/ocf/resource.d/test/Reckless""".formatted(DAEMONS)));
        one.output("ha-manager add ocf:reckless --agent test:Reckless");
        awaitStarted(List.of("ocf:reckless"), nodes());
        BootedMachine home = serverOf("ocf:reckless");
        for (String decoy : List.of("decoy", "other-decoy")) {
            home.output("cp /bin/sleep /root/%s && systemd-run --service-type exec /root/%<s 1000".formatted(decoy));
        }
        String before = home.output(UNIT_PIDS);

        relocate("ocf:reckless", home);

        home.output("! pidof decoy && ! pidof other-decoy");
        assertThat(home.output(UNIT_PIDS)).isEqualTo(before);
        assertThat(home.output("journalctl -q -t ocf:reckless")).contains("Operation not permitted");
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "services", to = "services")
    @Order(4)
    void aStepOfTheMastersClockMakesNobodyLookDead() {
        BootedMachine master = master();
        BootedMachine other = busiestFollower();
        List<String> instances = instances();
        for (int minutes : List.of(9, -51, 0)) {
            master.output("echo %+dm >/run/clock".formatted(minutes));
            awaitHa("the master to write with its new clock", () -> {
                long ahead = managerStatus().path("timestamp").asLong()
                        - Instant.now().getEpochSecond();
                assertThat(other.output("ha-manager status"))
                        .contains("master " + master + " (active, ", "fencing armed")
                        .doesNotContain("dead?", "drift");
                return Math.abs(ahead - 60 * minutes) < 60;
            });
            note(other.output("ha-manager status"));
        }
        awaitAllServices();
        assertThat(instances()).isEqualTo(instances);
    }

    private void relocate(String sid, BootedMachine home) {
        BootedMachine target = home.equals(one) ? two : one;
        one.output("ha-manager relocate " + sid + ' ' + target);
        awaitStarted(List.of(sid), List.of(target));
    }

    private static void assertEveryQueryWarns(BootedMachine node, String reason) {
        for (String query : QUERIES) {
            ExternalCommand.Outcome outcome = node.run(query);
            assertThat(outcome.stderr()).as(query).contains(STALE, reason, "Ask another node");
            assertThat(outcome.exit()).as(query).isZero();
        }
    }
}
