package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a cluster of the first release that had a package. */
@Tag("soak")
class RollingUpgradeTest extends BootedMachinesTestBase {
    private static final String OLD_RELEASE = "e3458d7";

    void oldCluster() throws IOException {
        Files.copy(MachinePool.packageOf(OLD_RELEASE), room.media().resolve("old.deb"));
        MachinePool.inParallel(room.all(), MachinePool::installOld);
        one.output("pvecm create testcluster" + links(one));
        two.output(add(two));
        three.output(add(three));
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "oldCluster")
    void noWriteFailsOrIsLostAndNoOtherNodeLosesQuorum() {
        UpgradeUnderWrites.run(room, false, node -> node.output("apt-get -y install /media/quorate.deb"));
    }
}
