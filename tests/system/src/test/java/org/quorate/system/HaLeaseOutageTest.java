package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Outages in a cluster with leases and both {@code freeze} and {@code kill} services. Nothing may reset a machine. */
@Tag("soak")
class HaLeaseOutageTest extends HaLeaseTestBase {
    private static final List<String> PAUSABLE = UNITS.subList(0, 2);
    private static final String KILLED = UNITS.getLast();
    private static final Duration OUTAGE = Duration.ofMinutes(2);

    @Override
    String serviceOptions(String unit) {
        return "--on-isolation " + (PAUSABLE.contains(unit) ? "freeze" : "kill");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void servicesContinueOrStartAgainAfterAllLinksWereDown() {
        awaitLeases();
        List<String> pids = pidsOfPausableServices();
        int earlierRuns = log.runs().size();
        Instant began = Instant.now();
        room.all().forEach(BootedMachine::unplug);
        Deadline.in(OUTAGE).elapse();
        assertNoReset();
        // Any node might have been the only one without links, and its services taken over by then.
        assertThat(log.runs()).allSatisfy(run -> assertThat(run.last()).isBefore(began.plus(FAILOVER_TIME)));

        Instant repaired = Instant.now();
        room.all().forEach(BootedMachine::plug);
        for (String unit : UNITS) {
            awaitHa(
                    unit + " to run",
                    () -> log.latest(unit).orElseThrow().last().isAfter(repaired));
        }
        note("  all services run " + secondsBetween(repaired, Instant.now()) + " s after the links are back");
        awaitAllServices();
        assertNoReset();
        assertThat(pidsOfPausableServices()).isEqualTo(pids);
        assertThat(log.runs().stream().skip(earlierRuns).map(ServiceLog.Run::service))
                .containsExactlyInAnyOrderElementsOf(UNITS.subList(PAUSABLE.size(), UNITS.size()));
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void aPausedServiceThatWasTakenOverNeverWritesAgain() throws IOException {
        String unit = PAUSABLE.getFirst();
        BootedMachine victim = withAService(nodeOf(unit));
        String instance = log.latest(unit).orElseThrow().instance();
        String pid = victim.output(mainPid(unit)).strip();
        assertRecovered("isolation with on-isolation freeze", victim, victim::unplug);
        victim.output("test -e /proc/" + pid);
        ServiceLog.Run paused = log.runs().get(instances().indexOf(instance));

        rejoin(victim);
        victim.await("! test -e /proc/" + pid);
        assertThat(log.runs()).contains(paused);
        assertThat(HaTestService.fencingToken(room, log.latest(unit).orElseThrow()))
                .isGreaterThan(HaTestService.fencingToken(room, paused));
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(3)
    void aPausedServiceIsNotResumedJustBeforeItsSickNodeGivesItUp() {
        BootedMachine victim = nodeOf(PAUSABLE.getFirst());
        if (!nodeOf(KILLED).equals(victim)) {
            victim.output("ha-manager relocate systemd:" + KILLED + ' ' + victim);
            awaitHa(KILLED + " to move", () -> nodeOf(KILLED).equals(victim));
            awaitAllServices();
        }
        awaitLeases();
        int logged = guardLog(victim).length();
        victim.output("systemctl stop corosync");
        // For this long, the guard believes that its manager works.
        Deadline.seconds(30).elapse();
        cutOffUntilContained(victim);

        awaitHa("the services to move", () -> unitsOn(victim).isEmpty());
        assertThat(guardLog(victim).substring(logged))
                .containsSubsequence("cannot renew its lease", "are contained", "gives them up")
                .doesNotContain("The containment has ended");
        victim.output("systemctl start corosync");
        awaitAllServices();
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(4)
    void dependentUnitsArePausedAndKilledWithTheServiceAndNoStopCommandRunsLate() throws IOException {
        String unit = PAUSABLE.getFirst();
        BootedMachine victim = withAService(nodeOf(unit));
        victim.output("""
                cd /run/systemd/system
                printf '[Unit]\\nRequires=%s\\n[Service]\\nExecStart=/bin/sleep infinity\\n' >job.service
                printf '[Unit]\\nPartOf=job.service\\n[Service]\\nRestart=always\\n' >worker.service
                echo "ExecStart=/bin/sh -c 'while sleep 0.1; do touch /run/worked; done'" >>worker.service
                systemctl daemon-reload && systemctl start job worker
                """.formatted(unit));
        String pids = mainPid("job worker " + unit);
        String works = "rm -f /run/worked; sleep 1; test -e /run/worked";
        String before = victim.output(pids);
        int logged = guardLog(victim).length();

        nodes().forEach(BootedMachine::unplug);
        Deadline.seconds(45)
                .await(
                        "the containment",
                        () -> guardLog(victim).substring(logged).contains("are contained"),
                        () -> guardLog(victim));
        refused(victim, works);
        cutOff(nodes(), Duration.ZERO);
        victim.await(works);
        assertThat(victim.output(pids)).isEqualTo(before);

        String dropIn = "/etc/systemd/system/" + unit + ".d/release.conf";
        victim.output("printf '[Service]\\nExecStopPost=/bin/touch /run/released\\n' >" + dropIn
                + " && systemctl daemon-reload");
        awaitLeases();
        assertRecovered("isolation of a unit with freeze and a stop command", victim, victim::unplug);
        victim.output("rm /run/released");
        refused(victim, "systemctl is-active job worker");
        refused(victim, works);
        rejoin(victim);
        refused(victim, "test -e /run/released");
        assertNoReset();
        victim.output("rm " + dropIn + " && systemctl daemon-reload");
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(5)
    void aMachineWhoseNetworkReturnsTooLateIsResetBeforeItsServicesMove() throws IOException {
        BootedMachine victim = withAService(busiestFollower());
        askForAReset(victim);
        assertResetBeforeRecovery(
                "short isolation with on-isolation reset", victim, () -> cutOffUntilContained(victim));
    }

    /** The guard contains its services after 6 s, and its lease lasts for 17 s. */
    private static void cutOffUntilContained(BootedMachine machine) {
        machine.unplug();
        Deadline.seconds(8).elapse();
        machine.plug();
    }

    private List<String> pidsOfPausableServices() {
        return PAUSABLE.stream()
                .map(unit -> nodeOf(unit) + " " + nodeOf(unit).output(mainPid(unit)))
                .toList();
    }
}
