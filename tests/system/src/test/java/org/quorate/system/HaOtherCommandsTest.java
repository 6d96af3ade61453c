package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands that are not about HA either keep the services managed, or refuse. */
@Tag("soak")
class HaOtherCommandsTest extends HaLeaseTestBase {
    /** An old file does harm only if an LRM reads it before the master has replaced it. */
    private static final int RACES = 8;

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(1)
    void oldStatusFilesStartAndStopNothing() {
        one.output("cd /root && quorate fs backup old.db && quorate fs export --database old.db old"
                + " && mkdir copies && cd /etc/pve && cp --parents ha/manager_status nodes/*/lrm_status /root/copies");
        relocate(unitsOn(three).getFirst(), one);
        List<String> before = instances();
        repeat("quorate fs import /root/old");
        assertUndisturbed(before);
        repeat("cp /root/copies/ha/manager_status /etc/pve/ha");
        repeat("cp -r /root/copies/* /etc/pve");
        assertUndisturbed(before);

        // No master remembers the newer status now.
        MachinePool.inParallel(nodes(), node -> node.output("systemctl stop quorate-ha"));
        one.output("cp -r /root/copies/* /etc/pve");
        MachinePool.inParallel(nodes(), node -> node.output("systemctl start quorate-ha"));
        assertUndisturbed(before);
        assertNothingWasContained();
        relocate(unitsOn(one).getFirst(), three);
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void aNodeWithAGuardRefusesToSleep() {
        // This unit depends on the target as systemd-suspend.service does, which would suspend the host.
        String sleep = "systemd-run --wait -p Requires=sleep.target -p After=sleep.target true";
        assertThat(refused(one, sleep)).contains("dependency");
        one.await("journalctl -u sleep.target | grep -i assert");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(3)
    void pveshAndATokenChangeHa() {
        String unit = UNITS.getFirst();
        one.output("pvesh set /cluster/ha/resources/systemd:" + unit + " --state stopped");
        awaitState(unit, "stopped");
        String secret = one.output(
                        "pvesh create /access/users/root@pam/token/ansible --role QuorateHA | sed -n 's/^value *//p'")
                .strip();
        two.output("curl -fsSk -X PUT -d state=started -H 'Authorization: PVEAPIToken=root@pam!ansible=" + secret
                + "' https://127.0.0.1:8006/api2/json/cluster/ha/resources/" + unit);
        awaitAllServices();
        assertThat(one.output("pvesh get /cluster/log")).contains("root@pam!ansible requested PUT");
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(4)
    void aNodeIsRenamedOrRemovedOnlyWithoutServices() {
        three.output("echo " + three.address(0) + " third >>/etc/hosts");
        assertThat(unitsOn(three)).isNotEmpty();
        List<String> before = instances();
        assertThat(refused(three, "pvecm rename third")).contains("has HA services");
        assertThat(refused(one, "pvecm delnode " + three)).contains("has HA services");
        assertOneCluster(one, two, three);
        assertUndisturbed(before);

        List<String> units = unitsOn(three);
        units.forEach(unit -> relocate(unit, one));
        three.output("pvecm rename third");
        awaitHa(
                "the renamed node to be online",
                () -> managerStatus().at("/node_status/third").asText().equals("online"));
        one.output("ha-manager relocate systemd:" + units.getFirst() + " third");
        three.await("systemctl is-active " + units.getFirst());
        note("  " + refused(one, "ha-manager confirm-off " + three).strip());
        assertNoReset();
        assertNothingWasContained();
        assertThat(one.output("ha-manager status")).doesNotContain("unable to read");
    }

    private void repeat(String line) {
        one.output("for i in $(seq " + RACES + "); do " + line + " || exit; sleep 1.3; done");
    }

    private void relocate(String unit, BootedMachine target) {
        one.output("ha-manager relocate systemd:" + unit + ' ' + target);
        awaitHa(unit + " to move to " + target, () -> nodeOf(unit).equals(target));
        awaitAllServices();
    }
}
