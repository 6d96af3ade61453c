package org.quorate.system;

/** Upgrades a cluster of the first release that had a package. */
class RollingUpgradeTest extends RollingUpgradeTestBase {
    private static final String OLD_RELEASE = "e3458d7";

    RollingUpgradeTest() {
        super(OLD_RELEASE);
    }
}
