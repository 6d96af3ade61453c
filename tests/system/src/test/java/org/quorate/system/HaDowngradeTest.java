package org.quorate.system;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node goes back to the old release. Its guard has granted longer leases than its older successor assumes. */
@Tag("soak")
class HaDowngradeTest extends HaUpgradeTestBase {
    @Test
    @MachineTestStep(from = "fiveServices")
    void noServiceIsInterruptedByADowngradeOrByTheNextUpgrade() {
        BootedMachine node = busiestFollower();
        install(node, "old.deb");
        install(node, "quorate.deb");
    }
}
