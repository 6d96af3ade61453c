package org.quorate.system;

import org.junit.jupiter.api.Tag;

/** Upgrades a cluster of the first release that had a package. */
@Tag("soak")
class RollingUpgradeTest extends RollingUpgradeTestBase {
    private static final String OLD_RELEASE = "e3458d7";

    RollingUpgradeTest() {
        super(OLD_RELEASE);
    }
}
