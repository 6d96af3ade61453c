package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with running services is upgraded from the release whose default failover time is 20 s. */
@Tag("soak")
class HaRollingUpgradeTest extends HaLeaseTestBase {
    private static final String OLD_RELEASE = "5ef074ef";

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    @Override
    void installed() {
        MachinePool.inParallel(
                room.all(),
                machine -> machine.output(
                        "echo 'root:" + BootedMachine.PASSWORD + "' | chpasswd && apt-get -y install /media/old.deb"));
    }

    void oldCluster() throws IOException {
        Files.copy(MachinePool.packageOf(OLD_RELEASE), room.media().resolve("old.deb"));
        fiveServices();
    }

    @Test
    @MachineTestStep(from = "oldCluster")
    void noServiceIsInterruptedOrRunsTwiceWhileTheReleasesAreMixed() throws IOException {
        BootedMachine first = busiestFollower();
        install(first, "quorate.deb");
        // The old guards and the old master must wait for the longer lease of the new guard.
        assertIsolationIsSurvived("isolation of the only upgraded node", first);
        withAService(first);
        nodes().stream().filter(node -> !node.equals(first)).forEach(node -> install(node, "quorate.deb"));

        // Only now does a guard grant longer leases than its older successor assumes.
        install(first, "old.deb");
        install(first, "quorate.deb");
    }

    private void install(BootedMachine node, String file) {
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
