package org.quorate.system;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Makes the disks of three nodes before the soak starts its shards. A shard that made them, or waited for them, would take too long. */
class SharedDisksSetUp extends BootedMachinesTestBase {
    @Test
    @MachineTestStep(from = "bare")
    void theDisksBootAsOneCluster() throws IOException {
        threeNodes();
    }
}
