package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code quorate rolling run} and {@code restart} on three machines. */
@Tag("soak")
class RollingRunTest extends HaLeaseTestBase {
    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void anUpgradeOfQuoratePausesAtAFailedHookAndResumes() {
        int expectedRuns = runsAfterTurnsOf(one, two);
        String command = "quorate rolling run --nodes " + one + ',' + two
                + " --before 'cat /srv/shared/ready' --after 'echo $QUORATE_NODE >>/srv/shared/done' %s -- apt-get install -y --reinstall /media/quorate.deb";
        assertThat(one.output(command.formatted("--dry-run"))).contains("move systemd:app", "nothing was changed");
        assertThat(one.run(command.formatted("")).exit()).isEqualTo(103);

        assertThat(refused(one, command.formatted("--yes")))
                .contains("exit status 1", "/srv/shared/ready: No such file", "quorate rolling resume");
        assertThat(unitsOn(one)).isEmpty();
        assertThat(refused(three, "quorate doctor")).contains("QR-JOIN-012");
        assertThat(refused(three, "pvecm delnode " + one)).contains("a rolling run is paused");

        String corosync = one.output(mainPid("corosync"));
        three.output("touch /srv/shared/ready && quorate rolling resume --no-wait");
        awaitHa("the first turn", () -> Files.exists(room.shared().resolve("done")));
        awaitHa("the services to leave " + two, () -> unitsOn(two).isEmpty());
        note(two.output("quorate rolling status --wait 2>&1"));
        assertThat(one.output(mainPid("corosync"))).isNotEqualTo(corosync);
        assertThat(one.output("cat /srv/shared/done; dpkg --audit")).isEqualTo(one + "\n" + two + "\n");
        assertServicesAreBack(expectedRuns);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void aRestartOfTheMasterReplacesItsDaemonsUnderItsServices() {
        BootedMachine node = master();
        int expectedRuns = log.runs().size();
        String pids = mainPid("corosync pve-cluster quorate-api quorate-ha") + " | grep .";
        List<String> before = node.output(pids).lines().toList();
        note(node.output("quorate rolling restart --yes --nodes " + node + " 2>&1"));
        assertThat(node.output(pids).lines()).hasSize(4).doesNotContain("0").doesNotContainAnyElementsOf(before);
        assertServicesAreBack(expectedRuns);
    }

    /** Each service of these nodes starts exactly twice: when it has left its node, and when it has returned. */
    private int runsAfterTurnsOf(BootedMachine... nodes) {
        return log.runs().size()
                + 2 * Stream.of(nodes).mapToInt(node -> unitsOn(node).size()).sum();
    }

    private void assertServicesAreBack(int expectedRuns) {
        awaitAllServices();
        assertThat(log.runs()).hasSize(expectedRuns);
        assertNoReset();
        assertThat(nodes()).allSatisfy(node -> assertThat(unitsOn(node)).isNotEmpty());
    }
}
