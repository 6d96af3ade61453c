package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code quorate rolling} from the package under guests: Debian's QEMU, and a stand-in for a container. */
@Tag("soak")
class RollingGuestsMachinesTest extends RollingMachinesTestBase {
    private static final List<String> GUESTS = List.of("ct:201", "vm:100");
    private static final String CONTAINER = "/etc/pve/local/lxc/201.conf";
    private static final String VM = "/etc/pve/local/qemu-server/100.conf";
    private static final String PIDS = "cat /run/qemu-server/{100,201}.pid";
    private static final String START =
            "perl -MPVE::API2::Qemu -e 'for (@ARGV) { PVE::API2::Qemu->vm_start({vmid => $_}); wait }' ";

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    /** Proxmox refuses to migrate either guest of the third node. */
    void twoGuests() throws IOException {
        nodesWithStandIns();
        // Like a real container, the stand-in runs for good, and outside the cgroup of the HA manager.
        nodes().forEach(node -> node.output("""
                mkdir -p /mnt/media
                sed /^alarm/d /media/perl/bin/fake-guest >/root/container
                echo 'exec systemd-run --quiet --collect --scope perl /root/container "$@"' | install /dev/stdin /usr/bin/fake-guest
                """));
        three.output("echo 'mp0: /mnt/media,mp=/media' >" + CONTAINER
                + "; printf 'args: -m 16\\nide2: local:iso/tools.iso,media=cdrom\\n' >" + VM
                + "; ha-manager add ct:201 && ha-manager add vm:100");
        awaitStarted(GUESTS, List.of(three));
    }

    private String rolling(String action) {
        return "quorate rolling " + action + " --yes --nodes " + three + " 2>&1";
    }

    @Test
    @MachineTestStep(from = "twoGuests", to = "twoGuests")
    @Order(1)
    void aRebootIsRefusedButARestartLeavesTheGuestsRunning() {
        String pids = three.output(PIDS);
        // The stand-in for the container has a pid file of QEMU, so it also looks like a VM outside HA.
        assertThat(refused(one, rolling("reboot --stop-guests")))
                .contains("mp0 (/mnt/media,mp=/media) is a bind", "ide2 (local:iso/tools.iso,media=cdrom) has an ISO");

        String corosync = three.output(mainPid("corosync"));
        three.output("/usr/share/perl5/bin/vzdump 'until [ -e /root/go ]; do sleep 0.2; done' 100 >/dev/null 2>&1 &");
        three.await("grep -q 'lock: backup' " + VM);
        assertThat(one.output(rolling("restart --no-wait")))
                .contains("keep running on the node", "waits for its tasks");
        one.await("quorate rolling status | grep 'waiting for the task vzdump 100'");
        assertThat(three.output(mainPid("corosync") + "; touch /root/go")).isEqualTo(corosync);
        assertThat(one.output("quorate rolling status --wait")).contains("is done");

        assertThat(three.output(mainPid("corosync"))).isNotEqualTo(corosync);
        assertThat(three.output(PIDS + "; ! grep lock " + VM)).isEqualTo(pids);
        assertThat(three.output("cat /var/log/pve/calls")).doesNotContain("migrate", "shutdown");
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "twoGuests", to = "twoGuests")
    @Order(2)
    void theFirstFailedMovePausesWithEverythingRunning() {
        three.output("echo 'tags: cut-while-preparing' >" + CONTAINER + "; echo 'args: -m 16' >" + VM);
        String output = refused(one, rolling("restart --drain"));
        note(output);
        assertThat(output)
                .contains("ct:201 is stopped and started to leave", "is paused")
                .contains("ct:201 has failed to move from node '" + three + "': online migrate failure - no quorum");
        awaitStarted(GUESTS, List.of(three));
        three.await("! grep lock " + CONTAINER);
        assertThat(three.output("grep -c 'LXC migrate_vm' /var/log/pve/calls")).isEqualTo("1\n");
        assertThat(one.output("ha-manager status")).doesNotContain("maintenance");

        // The master's back-off must not hold the container up once the operator has fixed the cause.
        three.output("echo 'cores: 1' >" + CONTAINER);
        one.output("quorate rolling resume --no-wait");
        awaitStarted(GUESTS, List.of(one, two));
        one.output("quorate rolling abort && ha-manager crm-command node-maintenance disable " + three);
        awaitStarted(GUESTS, List.of(three));
    }

    @Test
    @MachineTestStep(from = "twoGuests")
    @Order(3)
    void aTurnEndsOnlyWhenTheGuestsOutsideHaAreBack() throws IOException {
        two.output("""
                for id in 104 105; do printf 'onboot: 1\\nargs: -m 16 -cdrom /root/%s.iso\\n' $id >/etc/pve/local/qemu-server/$id.conf; done
                echo 'args: -m 16' >/etc/pve/local/qemu-server/106.conf
                truncate -s 1M /root/104.iso /root/105.iso
                cat >/root/start-all <<'END'
                until [ -e /root/delay-is-over ]; do sleep 0.2; done
                """ + START + """
                104 105
                END
                printf '[Unit]\\nAfter=pve-cluster.service\\n[Service]\\nType=oneshot\\nRemainAfterExit=yes\\nExecStart=sh /root/start-all\\n' \\
                    >/etc/systemd/system/pve-guests.service
                """ + START + "104 105 106 >/dev/null 2>&1; rm /root/104.iso");

        assertThat(one.output("quorate rolling reboot --stop-guests --yes --no-wait --nodes " + two
                        + " --check 'echo $QUORATE_NODE >/srv/shared/checked'"))
                .contains("vm:105 is shut down by the reboot of " + two + ", and starts again")
                .contains("vm:106 is shut down by the reboot of " + two + ", and stays off");
        awaitShutdown(two);
        assertThat(one.output("cat /srv/shared/checked")).isEqualTo(two + "\n");
        two.bootAgain();
        // A test machine counts as booted only when systemd has no job left, so the unit is not enabled.
        two.output("systemctl start --no-block pve-guests");
        one.await("quorate rolling status | grep 'pve-guests.service is still starting'");
        two.output("touch /root/delay-is-over");

        assertThat(refused(one, "quorate rolling status --wait"))
                .contains(
                        "vm:104 ran on node '" + two + "' before its turn", "QEMU exited with code 1", "resume --skip")
                .doesNotContain("vm:105", "vm:106");
        assertThat(one.output("quorate rolling resume --skip")).contains("is done");
    }
}
