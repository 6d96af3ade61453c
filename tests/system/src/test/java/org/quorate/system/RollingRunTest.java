package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code quorate rolling run} upgrades Quorate itself, so its command must outlive the daemon that has started it. */
@Tag("soak")
class RollingRunTest extends HaLeaseTestBase {
    @Test
    @MachineTestStep(from = "fiveServices")
    void anUpgradeOfQuoratePausesAtAFailedHookAndResumes() {
        // Each service of the node starts twice: when it has left, and when it has returned.
        int expectedRuns = log.runs().size() + 2 * unitsOn(one).size();
        String command = "quorate rolling run --nodes " + one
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
        awaitHa("the hook after the upgrade", () -> Files.exists(room.shared().resolve("done")));
        note(two.output("quorate rolling status --wait 2>&1"));
        assertThat(one.output(mainPid("corosync"))).isNotEqualTo(corosync);
        assertThat(one.output("cat /srv/shared/done; dpkg --audit")).isEqualTo(one + "\n");
        assertServicesAreBack(expectedRuns);
    }

    private void assertServicesAreBack(int expectedRuns) {
        awaitAllServices();
        assertThat(log.runs()).hasSize(expectedRuns);
        assertNoReset();
        assertThat(nodes()).allSatisfy(node -> assertThat(unitsOn(node)).isNotEmpty());
    }
}
