package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster is created around running HA services, and gets other links and keys. */
@Tag("soak")
class HaClusterChangesTest extends HaLeaseTestBase {
    @Test
    @MachineTestStep(from = "installed", to = "fiveServices")
    @Order(1)
    void theServicesOfAStandaloneNodeRunOnWhileItBecomesACluster() throws IOException {
        installUnits();
        UNITS.forEach(unit -> one.output("ha-manager add systemd:" + unit));
        awaitHa("the services to start", () -> unitsOn(one).equals(UNITS));
        List<String> before = instances();

        one.output("pvecm create testcluster" + links(one));
        assertAJoinerMayNotRun(UNITS.getFirst());
        two.output(add(two));
        three.output(add(three));
        assertOneCluster(one, two, three);
        assertUndisturbed(before);
    }

    /** The joiner's copy only sleeps, so that the service's log has no second writer. */
    private void assertAJoinerMayNotRun(String unit) {
        String dropIns = "/run/systemd/system/" + unit + ".d";
        two.output("mkdir -p " + dropIns + " && printf '[Service]\\nExecStart=\\nExecStart=sleep 600\\n' >" + dropIns
                + "/idle.conf && systemctl daemon-reload && systemctl start " + unit);
        assertThat(refused(two, add(two))).contains(unit + " runs on this node, but the cluster manages it");
        two.output("systemctl stop " + unit + " && rm " + dropIns + "/idle.conf && systemctl daemon-reload");
    }

    @Test
    @MachineTestStep(from = "fiveServices", to = "fiveServices")
    @Order(2)
    void firewallRulesThatWouldCutANodeOffAreRefused() {
        one.output("sed 's/" + three.address(1) + "/10.77.1.33/' /etc/pve/corosync.conf >/root/old.conf");
        assertThat(refused(one, "quorate firewall --apply --yes --config /root/old.conf"))
                .contains("would block " + three.address(1), "disarm-ha");
        assertThat(one.output("quorate firewall --apply --dry-run")).contains(three.address(1));
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    @Order(3)
    void theGuardsFollowOtherLinksAndOutliveOtherKeys() {
        withAService(two);
        List<String> before = instances();
        one.output("pvecm rotate authkey && pvecm rotate ca && pvecm address remove 1");
        two.output("ip address add 10.77.0.22/24 dev eth0");
        one.output("pvecm address change 0 " + two + "=10.77.0.22");
        two.network().filterInput(List.of("ip daddr != 10.77.0.22 udp dport 5413 drop"));

        assertUndisturbed(before);
        assertNothingWasContained();
        one.await("! ha-manager status | grep 'port 5413'");
    }
}
