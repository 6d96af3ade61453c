package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("soak")
class ProxmoxVe8Test extends ProxmoxTestBase {
    private static final String OLD_RELEASE = "d05a687e";

    @Override
    String proxmox() {
        return "8";
    }

    @Test
    @MachineTestStep(from = "switched", to = "switched")
    @Order(4)
    void aNodeGoesBackToTheReleaseWithoutProofsAndReturns() throws IOException {
        Files.copy(
                MachinePool.packageOf(OLD_RELEASE, "quorate-proxmox"),
                room.media().resolve("old.deb"));
        String isListed = "test -e /etc/pve/priv/proving-nodes/" + three;
        one.await(isListed);
        installOnTheThirdNode("old.deb");
        one.output("! " + isListed);
        installOnTheThirdNode("quorate-proxmox.deb");
        one.await(isListed);
    }

    private void installOnTheThirdNode(String file) {
        assertThat(three.output("dpkg -i /media/" + file + " 2>&1")).doesNotContain("/etc/pve");
        assertOneCluster(one, two, three);
        one.await("quorate pvesh get /nodes/" + three + "/network");
        three.await("quorate pvesh get /nodes/" + one + "/network");
        for (BootedMachine node : List.of(one, three)) {
            node.await("setpriv --reuid nobody quorate doctor --cluster | grep 'on 3 of 3 nodes'");
        }
    }
}
