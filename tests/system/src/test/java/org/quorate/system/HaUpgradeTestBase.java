package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** The base class of the tests in which running services meet the release whose default failover time is 20 s. */
abstract class HaUpgradeTestBase extends HaLeaseTestBase {
    private static final String OLD_RELEASE = "5ef074ef";

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    @Override
    void fiveServices() throws IOException {
        Files.copy(MachinePool.packageOf(OLD_RELEASE), room.media().resolve("old.deb"));
        super.fiveServices();
    }

    /** Installs a package on a node, and asserts that no service notices. */
    void install(BootedMachine node, String file) {
        List<String> before = instances();
        List<Long> containments = containments();
        assertThat(node.output("apt-get -y --allow-downgrades install /media/" + file + " 2>&1"))
                .doesNotContain("quorate: ");
        assertThat(node.run("test -e /run/quorate/guard/downgrading").succeeded())
                .isEqualTo(file.equals("old.deb"));
        node.await("readlink /proc/$(" + mainPid("watchdog-mux") + ")/exe | grep -v deleted");
        awaitLeases();
        assertNoReset();
        awaitAllServices();
        assertThat(instances()).isEqualTo(before);
        assertThat(containments()).isEqualTo(containments);
    }

    private List<Long> containments() {
        return nodes().stream()
                .map(node -> guardLog(node)
                        .lines()
                        .filter(line -> line.contains("are contained"))
                        .count())
                .toList();
    }
}
