package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reboots three machines that store the disk of their writing QEMU guest in Debian's Ceph, without any hook. */
@Tag("soak")
class RollingCephTest extends RollingMachinesTestBase {
    private static final String CEPH = "set -e; . /media/ceph.sh; ";
    private static final String IS_CLEAN = "ceph pg stat | grep -Eq '^([0-9]+) pgs: \\1 active\\+clean;'";
    private static final String NOOUT = "ceph osd dump | awk '/^osd.*noout/ { print $1 }'";
    private static final String MONITOR =
            "perl -MPVE::QemuServer::Monitor -e 'print PVE::QemuServer::Monitor::mon_cmd(100, q(query-status))->{status}'";

    @Override
    Path image() {
        return MachinePool.cephImage();
    }

    void guestOnCeph() throws IOException {
        nodesWithStandIns();
        Files.copy(
                Path.of("src/test/resources/ha/workloads/ceph.sh"), room.media().resolve("ceph.sh"));
        one.output(CEPH + "prepare_ceph "
                + String.join(",", nodes().stream().map(node -> node.address(0)).toList()));
        MachinePool.inParallel(nodes(), node -> node.output(CEPH + "start_monitor " + node.address(0)));
        MachinePool.inParallel(nodes(), node -> node.output(CEPH + "start_manager_and_osd " + nodes().indexOf(node)));
        one.output(CEPH + "create_image /media/" + CountingGuest.assemble(room).getFileName());
        one.await(IS_CLEAN);
        // At an I/O error QEMU stops the guest for good, which would otherwise just try again.
        two.output("echo 'args: -m 16 -drive file=rbd:rbd/guest,format=raw,cache=none,werror=stop,rerror=stop "
                + CountingGuest.REPORTING + "' >/etc/pve/local/qemu-server/100.conf && ha-manager add vm:100");
        awaitStarted(List.of("vm:100"), List.of(two));
        awaitNewWrite();
    }

    @Test
    @MachineTestStep(from = "guestOnCeph", to = MachineTestStep.SPENT)
    void aNodeGoesOnlyWhileCephCanSpareIt() throws IOException {
        three.output("systemctl stop ceph-osd@2");
        one.await("ceph osd dump | grep '^osd.2 down'");
        assertThat(refused(one, "quorate rolling reboot --yes --nodes " + two))
                .contains("the storage cannot spare node '" + two + "'", "osd.2 is down");
        three.output("systemctl start ceph-osd@2");
        one.await("ceph osd dump | grep '^osd.2 up' && " + IS_CLEAN);

        Instant began = Instant.now();
        assertThat(one.output("quorate rolling reboot --yes --no-wait --nodes " + one + ',' + two + ',' + three))
                .contains("It interrupts no guest", "sets noout");
        for (BootedMachine node : nodes()) {
            awaitShutdown(node);
            BootedMachine other = running().getFirst();
            assertThat(other.output(NOOUT)).isEqualTo("osd." + nodes().indexOf(node) + '\n');
            // With a second OSD down or behind, this write would block.
            awaitNewWrite();
            node.bootAgain();
        }
        assertThat(one.output("quorate rolling status --wait")).contains("is done");
        note("  the rolling reboot took " + secondsBetween(began, Instant.now()) + " s");

        assertThat(one.output(NOOUT + "; " + IS_CLEAN)).isEmpty();
        awaitNewWrite();
        assertThat(two.output(MONITOR)).isEqualTo("running");
        assertThat(nodes().stream()
                        .flatMap(node ->
                                node.run("cat /var/log/pve/calls").stdout().lines()))
                .as("the guest has started once, and has then only migrated")
                .map(call -> call.split(" ")[3])
                .containsExactlyInAnyOrder("vm_start", "migrate_vm", "migrate_vm");
        CountingGuest.assertNoWriteIsLost(room);
        note("  the guest has written " + Files.size(CountingGuest.reports(room)) + " times without an error");
    }

    private void awaitNewWrite() {
        long length = CountingGuest.reports(room).toFile().length();
        awaitHa(
                "a write of the guest",
                () -> CountingGuest.reports(room).toFile().length() > length);
    }
}
