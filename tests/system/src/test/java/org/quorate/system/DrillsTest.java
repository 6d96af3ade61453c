package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The doctor on machines: quiet on a healthy cluster, and right on a broken one, be its engines Quorate or corosync. */
class DrillsTest extends DoctorStory {
    @Test
    @Order(1)
    void aJoinIsNoFinding() {
        // until the third has its vote, two nodes do have no margin
        formCluster(() -> assertThat(lasting(one)).isSubsetOf("QR-QUORUM-004", "QR-DISK-003"));
        room.all().forEach(this::awaitHealth);
        one.await("quorate doctor --cluster | grep 'pvhp3 (node 3) .* 4 of 4 links up'");
    }

    @Test
    @Order(2)
    void norIsLoadNorARestart() {
        room.all()
                .forEach(
                        machine -> machine.output(
                                "systemd-run --unit load sh -c 'while :; do head -c 100000 /dev/zero >/etc/pve/load-$(hostname); done'"));
        List<String> loaded = lasting(two);
        room.all().forEach(machine -> machine.output("systemctl stop load"));
        assertThat(loaded).isSubsetOf("QR-DISK-003");

        three.output("systemctl restart --no-block corosync");
        assertThat(lasting(one)).isEmpty();
        awaitHealth(one);
        two.await(
                "quorate history | grep -cE 'The engine was stopped on pvhp3|went on without pvhp3' | grep -v '^[01]$'");
    }

    @Test
    @Order(3)
    void aUserWhoIsNotRootGetsTheSame() {
        one.await(
                "setpriv --reuid nobody --regid nogroup --clear-groups quorate doctor --json | grep -F '\"unknown\":[]'");
    }

    @Test
    @Order(4)
    void eachDrillIsNamedAndMended() throws IOException {
        runDrills("check");
    }

    @Test
    @Order(5)
    void andSoOnARingOfCorosync() throws IOException {
        changeToRealCorosync();
        awaitHealth(one);
        runDrills("real");
        one.await("quorate history --since 2m | grep 'The engine started on pvhp2'");
    }
}
