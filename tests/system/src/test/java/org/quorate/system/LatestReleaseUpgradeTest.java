package org.quorate.system;

/** Upgrades a cluster of the latest release. {@code ./release} also runs this test, with the package that it has built. */
class LatestReleaseUpgradeTest extends RollingUpgradeTestBase {
    private static final String OLD_RELEASE = "5ef074ef";

    LatestReleaseUpgradeTest() {
        super(OLD_RELEASE);
    }
}
