package org.quorate.system;

import org.junit.jupiter.api.Tag;

/** Upgrades a cluster of the latest release. {@code ./release} also runs this test, with the package that it has built. */
@Tag("soak")
class LatestReleaseUpgradeTest extends RollingUpgradeTestBase {
    private static final String OLD_RELEASE = "d05a687e";

    LatestReleaseUpgradeTest() {
        super(OLD_RELEASE);
    }
}
