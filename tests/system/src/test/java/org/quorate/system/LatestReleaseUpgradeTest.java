package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades a cluster of the latest release from a signed repository, under writes and HA services, and takes it back. {@code ./release} also
 * runs this test, with the directory that it has built.
 */
@Tag("soak")
class LatestReleaseUpgradeTest extends HaLeaseTestBase {
    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    @Override
    void installed() {
        MachinePool.inParallel(room.all(), MachinePool::installOld);
    }

    /** The shared disks have the new release. */
    @Override
    void threeNodes() throws IOException {
        Files.copy(MachinePool.packageOf(previousRelease()), room.media().resolve("old.deb"));
        createThreeNodes();
    }

    /** Returns the abbreviated commit, by which the cached package is named. */
    private static String previousRelease() {
        String versionAndCommit =
                ExternalCommand.of("../../packaging/previous-release").output();
        return versionAndCommit.split(" ", 2)[1].substring(0, 9);
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    void noWriteIsLostAndNoServiceIsInterrupted() throws IOException {
        ReleaseDirectory.provide(room, MachinePool::debianPackage);
        List<String> before = instances();

        UpgradeUnderWrites.run(room, this::upgrade);

        assertThat(instances()).isEqualTo(before);
        assertNothingWasContained();
        note("  no service was interrupted");
        // The new managers must be able to act on the state that the old ones have left.
        BootedMachine victim = busiestFollower();
        assertRecovered("a power loss after the upgrade", victim, victim::pullThePlug);
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    void theWayBackLosesNoWriteAndInterruptsNoService() throws IOException {
        ReleaseDirectory.provide(room, MachinePool::debianPackage);
        List<String> before = instances();
        nodes().forEach(this::upgrade);
        room.machine(3).await("grep -xE '[a-z2-7]{20}' /etc/pve/cluster-id");
        String id = room.machine(3).output("cat /etc/pve/cluster-id");

        UpgradeUnderWrites.run(room, node -> install(node, "--allow-downgrades /media/old.deb", "old.deb"));

        assertThat(instances()).isEqualTo(before);
        assertNothingWasContained();
        assertThat(room.machine(1).output("cat /etc/pve/cluster-id")).isEqualTo(id);
        BootedMachine victim = busiestFollower();
        assertRecovered("a power loss after the downgrade", victim, victim::pullThePlug);
    }

    private void upgrade(BootedMachine node) {
        ReleaseDirectory.addTo(node);
        install(node, "quorate", "quorate.deb");
    }

    /** @param file the package that the arguments of apt must result in */
    private void install(BootedMachine node, String arguments, String file) {
        assertThat(node.output("apt-get -y install " + arguments + " 2>&1")).doesNotContain("quorate: ");
        node.output("quorate version | grep -F $(dpkg-deb --field /media/" + file + " Version)");
        node.await("readlink /proc/$(" + mainPid("watchdog-mux") + ")/exe | grep -v deleted");
        awaitLeases();
        assertNoReset();
        awaitAllServices();
    }
}
