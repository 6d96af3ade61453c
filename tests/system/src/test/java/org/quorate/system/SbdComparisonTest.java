package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures Debian's corosync, Pacemaker and diskless SBD on the machines and with the faults of the {@link HaLeaseTestBase} tests. Quorate
 * is not installed. SBD has its default watchdog timeout of 5 s, and Pacemaker waits twice as long, as SBD's manual asks.
 */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // The log is set when the service is installed.
class SbdComparisonTest extends BootedMachinesTestBase {
    private static final String UNIT = "app.service";

    private static final String RESOURCE = """
            <primitive id="app" class="systemd" type="app">
              <operations><op id="app-monitor" name="monitor" interval="10s"/></operations>
              <meta_attributes id="app-meta"><nvpair id="app-stays" name="resource-stickiness" value="INFINITY"/></meta_attributes>
            </primitive>""";

    private ServiceLog log;

    @Override
    Path image() {
        return MachinePool.serviceImage();
    }

    void pacemaker() throws IOException {
        log = HaTestService.install(room, List.of(UNIT));
        Files.copy(Path.of("src/test/resources/ha/install-sbd.sh"), room.media().resolve("install-sbd.sh"));
        String nodes = room.all().stream().map(SbdComparisonTest::nodeSection).collect(Collectors.joining());
        Files.writeString(room.media().resolve("corosync.conf"), corosyncConf(nodes));
        MachinePool.inParallel(room.all(), machine -> machine.output("sh /media/install-sbd.sh"));
        MachinePool.inParallel(room.all(), SbdComparisonTest::startPacemaker);
        awaitThreeNodes();
        one.output("crm_attribute -n stonith-watchdog-timeout -v 10 && cibadmin -C -o resources -X '" + RESOURCE + "'");
        awaitServiceAfter(Instant.now());
    }

    private static String corosyncConf(String nodes) {
        return """
                totem {
                  version: 2
                  cluster_name: sbd
                }
                logging {
                  to_syslog: yes
                }
                quorum {
                  provider: corosync_votequorum
                }
                nodelist {
                %s}
                """.formatted(nodes);
    }

    private static String nodeSection(BootedMachine node) {
        return """
                  node {
                    name: %s
                    nodeid: %d
                    ring0_addr: %s
                    ring1_addr: %s
                  }
                """.formatted(node, node.network().number(), node.address(0), node.address(1));
    }

    /** SBD resets a machine by SysRq, which would hit the host. Its other way, reboot(2), only ends the container. */
    private static void startPacemaker(BootedMachine machine) {
        machine.output("for file in /proc/sysrq-trigger /proc/sys/kernel/sysrq; do"
                + " [ ! -e $file ] || mount --bind /dev/null $file; done; sysrq-is-masked");
        assertThat(machine.output("readlink /proc/1/ns/pid"))
                .isNotEqualTo(
                        ExternalCommand.of("readlink", "/proc/self/ns/pid").output());
        machine.output("systemctl start pacemaker || { journalctl -n 30 -u sbd -u corosync; false; }");
        assertThat(machine.watchdogEvents()).containsExactly("armed");
    }

    @Test
    @MachineTestStep(from = "pacemaker", to = "pacemaker")
    @Order(1)
    void aMachineLosesItsPower() throws IOException {
        BootedMachine victim = holder();
        measureFailover("power loss", victim, victim::pullThePlug);
        bootAndRejoin(victim);
    }

    @Test
    @MachineTestStep(from = "pacemaker", to = "pacemaker")
    @Order(2)
    void anIsolatedMachineIsReset() throws IOException {
        BootedMachine victim = holder();
        measureFailover("isolation", victim, () -> {
            Instant began = Instant.now();
            awaitReset(victim, began);
        });
        bootAndRejoin(victim);
    }

    @Test
    @MachineTestStep(from = "pacemaker")
    @Order(3)
    void allMachinesAreResetWhenAllLinksAreDown() {
        Instant began = Instant.now();
        room.all().forEach(BootedMachine::unplug);
        MachinePool.inParallel(room.all(), machine -> awaitReset(machine, began));
        assertThat(log.overlaps()).isEmpty();
    }

    private BootedMachine holder() {
        String node = log.latest(UNIT).orElseThrow().node();
        return room.all().stream()
                .filter(machine -> machine.toString().equals(node))
                .findFirst()
                .orElseThrow();
    }

    /** Pulls the victim's cables, runs the rest of the fault, and prints when the service runs elsewhere. */
    private void measureFailover(String fault, BootedMachine victim, Runnable rest) {
        String role = victim.output("crmadmin -D").contains(victim.toString()) ? "the DC" : "another node than the DC";
        Instant began = Instant.now();
        victim.unplug();
        rest.run();
        Deadline.seconds(60).await("the service to move", () -> !holder().equals(victim));
        note("  SBD, " + fault + " of " + role + ": the service runs elsewhere after "
                + Duration.between(began, log.latest(UNIT).orElseThrow().first())
                        .toMillis() + " ms");
        assertThat(log.overlaps()).isEmpty();
    }

    private static void awaitReset(BootedMachine machine, Instant began) {
        Deadline.seconds(60).await("the reset of " + machine, () -> !machine.isOn());
        note("  SBD: " + machine + " is reset by " + (machine.wasReset() ? "its watchdog" : "sbd") + " after "
                + Duration.between(began, Instant.now()).toMillis() + " ms");
    }

    private void bootAndRejoin(BootedMachine victim) throws IOException {
        victim.plug();
        victim.bootAgain();
        startPacemaker(victim);
        awaitThreeNodes();
        awaitServiceAfter(Instant.now());
    }

    private void awaitThreeNodes() {
        room.all().forEach(machine -> machine.await("crm_mon -1 | grep -F 'Online: [ pvhp1 pvhp2 pvhp3 ]'"));
    }

    /** Waits until the service writes, and Pacemaker has nothing left to do. */
    private void awaitServiceAfter(Instant since) {
        Deadline.seconds(60)
                .await(
                        "the service to run",
                        () -> log.latest(UNIT)
                                .filter(run -> run.last().isAfter(since))
                                .isPresent());
        one.output("crm_resource --wait");
    }
}
