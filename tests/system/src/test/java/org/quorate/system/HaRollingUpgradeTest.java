package org.quorate.system;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with running services is upgraded, one node after the other. */
@Tag("soak")
class HaRollingUpgradeTest extends HaUpgradeTestBase {
    @Override
    void installed() {
        MachinePool.inParallel(room.all(), MachinePool::installOld);
    }

    /** The shared disks have the new release. */
    @Override
    void threeNodes() {
        createThreeNodes();
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    void noServiceIsInterruptedOrRunsTwiceWhileTheReleasesAreMixed() throws IOException {
        BootedMachine first = busiestFollower();
        install(first, "quorate.deb");
        // The old guards and the old master must wait for the longer lease of the new guard.
        assertIsolationIsSurvived("isolation of the only upgraded node", first);
        withAService(first);
        nodes().stream().filter(node -> !node.equals(first)).forEach(node -> install(node, "quorate.deb"));
    }
}
