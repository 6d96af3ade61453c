package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("soak")
class ProxmoxVe9Test extends ProxmoxTestBase {
    private static final String NEWER = "QR-CONF-018";
    private static final String ENABLE = "/usr/lib/quorate/bin/proxmox-ha enable";
    private static final String UPGRADE = "apt-get -y --no-remove -o Dpkg::Options::=--force-confold install ";

    @Override
    String proxmox() {
        return "9.2";
    }

    @Override
    String release() {
        return "trixie";
    }

    /** This step upgrades the third node, because the later steps compare the files and versions of the first. */
    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(4)
    void theFollowedVersionsAreSilentAndANewerOneIsReported() throws IOException {
        String standIns = withStandIns();
        String losses = two.output(LOSSES);
        assertThat(three.output(standIns + "build_proxmox_above_corosync 9.3; build_corosync 3.2.0-pve1; " + UPGRADE
                        + "/root/stand-ins/*.deb"))
                .contains("Processing triggers for quorate-proxmox")
                .doesNotContain("is newer than");
        assertOneCluster(one, two, three);
        three.output(RUNS_QUORATE);
        assertThat(two.output(LOSSES)).isEqualTo(losses);
        assertThat(three.run("quorate doctor --cluster").stdout())
                .contains("of 3 nodes")
                .doesNotContain(NEWER);

        String upgradeHa = standIns + "build_pve_ha_manager %s; " + UPGRADE + "/root/stand-ins/pve-ha-manager.deb";
        assertThat(three.output(upgradeHa.formatted("5.2.9")))
                .contains("quorate: pve-ha-manager 5.2.9 is newer than 5.2.8");
        one.await("quorate doctor --cluster | grep 'pve-ha-manager 5.2.9 is newer'");
        one.await("quorate doctor --acknowledge " + NEWER + " | grep 'Acknowledged: pve-ha-manager 5.2.9'");
        one.await(
                "quorate doctor --acknowledged >/root/list && grep 5.2.9 /root/list && ! grep 'not in effect' /root/list");
        three.output(upgradeHa.formatted("5.2.10"));
        one.await("quorate doctor --acknowledged | grep 'not in effect'");
        one.await("quorate doctor --cluster | grep 'pve-ha-manager 5.2.10 is newer'");

        assertThat(refused(three, ENABLE)).contains("pve-ha-manager 5.2.10 is newer", "--allow-newer");
        // The flag leads to the next check, which fails because the stand-in has only the LRM's unit.
        assertThat(refused(three, ENABLE + " --allow-newer")).contains("pve-ha-crm.service is missing");

        one.output("quorate doctor --unacknowledge " + NEWER);
        three.output(standIns + "build_pve_ha_manager 5.2.8; dpkg -i /root/stand-ins/pve-ha-manager.deb");
    }
}
