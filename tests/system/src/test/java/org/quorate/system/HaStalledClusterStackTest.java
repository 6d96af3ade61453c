package org.quorate.system;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mount of /etc/pve stalls on one machine, while its services keep running. */
@Tag("soak")
class HaStalledClusterStackTest extends HaMachinesTestBase {
    /**
     * Mounts a FUSE file system over /etc/pve whose server never reads a request. pmxcfs and corosync stay healthy, so
     * the machine remains a member.
     */
    private static final String HANG_THE_MOUNT = "systemd-run -u hung-mount bash -c 'exec 3<>/dev/fuse;"
            + " mount -i -c -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0,allow_other hung /etc/pve; exec sleep infinity'";

    @Test
    @MachineTestStep(from = "fiveServices")
    void theMountHangs() throws IOException {
        BootedMachine victim = busiestFollower();
        assertResetAndRecovered("hung mount", victim, () -> victim.output(HANG_THE_MOUNT));
        bootAndRejoin(victim);
        assertResetIsExplained(victim, "The watchdog reset this node", "may have hung");
    }
}
