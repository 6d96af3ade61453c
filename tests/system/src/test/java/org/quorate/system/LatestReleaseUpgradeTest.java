package org.quorate.system;

import org.junit.jupiter.api.Tag;

/** Upgrades a cluster of the latest release. {@code ./release} also runs this test, with the package that it has built. */
@Tag("soak")
class LatestReleaseUpgradeTest extends RollingUpgradeTestBase {
    private static final String OLD_RELEASE = "5ef074ef";

    LatestReleaseUpgradeTest() {
        super(OLD_RELEASE);
    }
}
