package org.quorate.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The doctor on machines: quiet on a healthy cluster, and right on a broken one, be its engines Quorate or corosync. */
class DrillsTest extends DoctorStory {
    @Test
    @Order(1)
    void aJoinIsNoFinding() {
        // until the third has its vote, two nodes do have no margin
        formCluster(() -> assertThat(codes(doctor(one))).isSubsetOf("QR-QUORUM-004"));
        room.all().forEach(this::awaitHealth);
        assertThat(one.output("until quorate doctor --cluster >/tmp/said; do sleep 1; done; cat /tmp/said"))
                .contains("pvhp3 (node 3)", "4 of 4 links up");
    }

    @Test
    @Order(2)
    void norIsLoadNorARestart() {
        room.all()
                .forEach(
                        machine -> machine.output(
                                "systemd-run --unit load sh -c 'while :; do head -c 100000 /dev/zero >/etc/pve/load-$(hostname); done'"));
        JsonNode loaded = doctor(two);
        room.all().forEach(machine -> machine.output("systemctl stop load"));
        assertThat(codes(loaded)).as("%s", loaded).isEmpty();

        three.output("systemctl restart --no-block corosync");
        JsonNode restarting = doctor(one);
        assertThat(codes(restarting)).as("%s", restarting).isEmpty();
        awaitHealth(one);
        assertThat(two.output("quorate history"))
                .contains(
                        "The engine was stopped on pvhp3.",
                        "pvhp1 and pvhp2 went on without pvhp3, which had left in order");
    }

    @Test
    @Order(3)
    void aUserWhoIsNotRootGetsTheSame() {
        one.await("setpriv --reuid nobody --regid nogroup --clear-groups quorate doctor | grep 'All is well'");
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
        assertThat(one.output("quorate history")).contains("Link 1 went down");
    }
}
