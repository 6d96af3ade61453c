package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DebianVersionTest {
    private static final List<String> ASCENDING = List.of(
            "3.1.9-pve1",
            "3.1.10-pve3",
            "3.2~rc1",
            "3.2",
            "3.2.0~~",
            "3.2.0~1-pve9",
            "3.2.0-~",
            "3.2.0",
            "3.2.0-1",
            "3.2.0-1+deb13u1",
            "3.2.0-99",
            "3.2.0-pve1~bpo12+1",
            "3.2.0-pve1",
            "3.2.0-pve1+1",
            "3.2.0-pve2",
            "3.2.0-pve10",
            "3.2.0a",
            "3.2.0+really3.1",
            "3.2.0-1-1",
            "3.2.0.0",
            "3.2.1",
            "9.1.6",
            "9.1.17",
            "9.1.999",
            "9.1.99999999999999999999999",
            "10.0.0~1",
            "1:0.1",
            "10:0");

    @Test
    void eachVersionIsBelowAllLaterOnes() {
        for (int i = 0; i < ASCENDING.size(); i++) {
            for (int j = 0; j < ASCENDING.size(); j++) {
                assertThat(Integer.signum(DebianVersion.compare(ASCENDING.get(i), ASCENDING.get(j))))
                        .as("%s and %s", ASCENDING.get(i), ASCENDING.get(j))
                        .isEqualTo(Integer.compare(i, j));
            }
        }
    }

    @Test
    void dpkgHasTheSameOrder() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg")), "dpkg is not installed");
        for (int i = 1; i < ASCENDING.size(); i++) {
            Process dpkg = new ProcessBuilder(
                            "dpkg", "--compare-versions", ASCENDING.get(i - 1), "lt", ASCENDING.get(i))
                    .start();
            assertThat(dpkg.waitFor()).as(ASCENDING.get(i)).isZero();
        }
    }

    @Test
    void whatIsLeftOutCountsAsZero() {
        assertThat(DebianVersion.compare("0:9.01.17-0", "9.1.17")).isZero();
    }

    @Test
    void textThatIsNoVersionHasAnOrderToo() {
        assertThat(DebianVersion.compare("", "0.1")).isNegative();
        assertThat(DebianVersion.compare(":-", "0.1")).isNegative();
        assertThat(DebianVersion.compare("x:\n", "0.1")).isPositive();
    }
}
