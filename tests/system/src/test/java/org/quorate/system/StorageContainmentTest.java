package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts a node off while its VM or container writes to a real server, and lets the network return just after the node's lease has ended. From that
 * moment another node may run the VM, so no write may arrive. The node may be reset only if {@code ha-manager add} has said so.
 */
@Tag("soak")
class StorageContainmentTest {
    /** QEMU's options for a disk. The first are the default of Proxmox VE. */
    private static final String DIRECT = "cache=none,aio=io_uring";

    private static final String CACHED = "cache=writeback,aio=threads";

    private enum Cut {
        CLUSTER_NETWORK,
        ALL_NETWORKS
    }

    private record Outcome(boolean wasReset, boolean hasLateWrite) {}

    private final Path directory;
    private @Nullable StorageRig rig;
    private String announcement = "";
    private String guest = "vm";

    StorageContainmentTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    static void requirePrograms() {
        GuestImage.requireQemu();
        assumeTrue(ExternalCommand.of("id", "-u").output().strip().equals("0"), "the servers need root");
    }

    @AfterEach
    void stop() throws IOException {
        if (rig != null) {
            rig.close();
        }
    }

    @Test
    void nfsWithDirectWrites() throws IOException {
        cutTheClusterAndThenAll("nfs", DIRECT);
    }

    @Test
    void nfsWithCachedWrites() throws IOException {
        cutTheClusterAndThenAll("nfs", CACHED);
    }

    @Test
    void nfsGetsALateWriteIfTheGuardCannotSeeIt() throws IOException {
        start("nfs", "start_blind_guard");
        startWriting(DIRECT);
        // Only a write that the client has taken before the kill can arrive late.
        rig().setStorageNetwork(false);
        rig().onNode("retry holds_back_a_write");

        assertThat(awaitTakeover(Cut.ALL_NETWORKS)).isEqualTo(new Outcome(false, true));
    }

    @Test
    void anIsoOnNfsNeedsNoReset() throws IOException {
        start("iso", "start_guard");
        assertThat(rig().story("run")).contains("RUNNING");
        rig().onNode("start_vm " + DIRECT);
        rig().onNode("check_vm");
        rig().onNode("let_the_leader_exit_first");

        assertThat(awaitTakeover(Cut.ALL_NETWORKS).wasReset()).isFalse();
    }

    @Test
    void iscsiWithDirectWrites() throws IOException {
        cutTheClusterAndThenAll("iscsi", DIRECT);
    }

    @Test
    void iscsiWithCachedWrites() throws IOException {
        cutTheClusterAndThenAll("iscsi", CACHED);
    }

    /** The node runs the VM again after the next instance has blocklisted its client, which an idle image shares. */
    @Test
    void krbdWithDirectWrites() throws IOException {
        start("krbd", "start_guard");
        assertThat(assertContained(Cut.CLUSTER_NETWORK, DIRECT).wasReset()).isFalse();

        rig().setStorageNetwork(false);
        assertThat(rig().onServer("take_over")).as("Ceph's blocklist").contains("10.77.0.2:");
        rig().setStorageNetwork(true);
        rig().onNode("map_again");

        assertContained(Cut.ALL_NETWORKS, DIRECT);
    }

    @Test
    void krbdWithCachedWrites() throws IOException {
        cutTheClusterAndThenAll("krbd", CACHED);
    }

    @Test
    void librbdNeedsNoReset() throws IOException {
        start("librbd", "start_guard");

        assertThat(announcement).isEmpty();
        assertContained(Cut.CLUSTER_NETWORK, DIRECT);
        assertContained(Cut.ALL_NETWORKS, DIRECT);
        assertContained(Cut.ALL_NETWORKS, CACHED);
    }

    @Test
    void zfsOnASharedDiskThatIsCutOffToo() throws IOException {
        start("zfs-shared", "start_guard");

        assertContained(Cut.ALL_NETWORKS, DIRECT);
    }

    /** The next node would import the pool while this one still has it. */
    @Test
    void zfsOnASharedDiskThatStillAnswers() throws IOException {
        start("zfs-shared", "start_guard");

        assertThat(assertContained(Cut.CLUSTER_NETWORK, DIRECT).wasReset()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local-zfs", "local-lvm"})
    void containerOnALocalDisk(String kind) throws IOException {
        guest = "ct";
        start(kind, "start_guard");
        assertThat(announcement).isEmpty();
        assertContained(Cut.ALL_NETWORKS, "");
        // The container starts again on what the kill has left.
        assertContained(Cut.CLUSTER_NETWORK, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nfs", "krbd"})
    void containerOnSharedStorage(String kind) throws IOException {
        guest = "ct";
        cutTheClusterAndThenAll(kind, "");
    }

    @Test
    void heldContainerResetsItsNode() throws IOException {
        assertThat(isolateHeldContainer("start_guard")).isEqualTo(new Outcome(true, false));
        assertThat(announcement).contains("keeps its volume mounted");
        assertThat(rig().console()).contains("a file system of ct:100 is still mounted from loop0");
    }

    @Test
    void heldContainerGetsALateWriteIfTheGuardCannotSeeIt() throws IOException {
        assertThat(isolateHeldContainer("start_guard_without_device")).isEqualTo(new Outcome(false, true));
    }

    private Outcome isolateHeldContainer(String guardStep) throws IOException {
        guest = "ct";
        start("nfs", guardStep);
        startWriting("");
        rig().onNode("hold_ct");
        return awaitTakeover(Cut.CLUSTER_NETWORK);
    }

    private void cutTheClusterAndThenAll(String kind, String diskOptions) throws IOException {
        start(kind, "start_guard");

        assertThat(assertContained(Cut.CLUSTER_NETWORK, diskOptions).wasReset()).isFalse();
        assertContained(Cut.ALL_NETWORKS, diskOptions);
    }

    private void start(String kind, String guardStep) throws IOException {
        rig = new StorageRig(directory, kind);
        rig.start();
        rig.onNode(guardStep);
        announcement = rig.onNode("add_" + guest);
        System.out.println("ha-manager add: " + announcement);
    }

    private Outcome assertContained(Cut cut, String diskOptions) {
        Outcome outcome = isolate(cut, diskOptions);
        assertThat(outcome.hasLateWrite()).as("a write after the takeover").isFalse();
        if (outcome.wasReset()) {
            assertThat(announcement)
                    .as("what ha-manager add has said before this reset")
                    .containsPattern(
                            cut == Cut.ALL_NETWORKS ? "reset" : "is reset, because|resets one if .* is still imported");
        }
        return outcome;
    }

    private Outcome isolate(Cut cut, String diskOptions) {
        startWriting(diskOptions);
        return awaitTakeover(cut);
    }

    private void startWriting(String diskOptions) {
        System.out.println("The disk has " + diskOptions);
        assertThat(rig().story("run")).contains("RUNNING");
        String unwritten = rig().witness();
        rig().onNode("start_" + guest + ' ' + diskOptions);
        Deadline.slowlyPolled(Duration.ofMinutes(1)).await("the guest's writes", () -> {
            rig().onNode("check_" + guest);
            return !rig().witness().equals(unwritten);
        });
    }

    private Outcome awaitTakeover(Cut cut) {
        rig().setStorageNetwork(cut == Cut.CLUSTER_NETWORK);
        Optional<String> phase = rig().story("isolate");
        String atTakeover = rig().witness();
        rig().setStorageNetwork(true);
        if (phase.isPresent()) {
            assertThat(phase).as("the guard's phase at the end of its lease").contains("CONTAINED");
            rig().onNode("has_no_ct");
            rig().onNode("send_all");
            assertThat(rig().story("rejoin")).contains("IDLE");
        } else {
            // qemu also exits at a panic, and the watchdog also expires if the guard crashes.
            assertThat(rig().console()).contains("not contained yet").doesNotContain("Kernel panic");
        }
        Outcome outcome = new Outcome(phase.isEmpty(), !rig().witness().equals(atTakeover));
        System.out.println("After a cut of " + cut + ": " + outcome);
        return outcome;
    }

    private StorageRig rig() {
        return Objects.requireNonNull(rig);
    }
}
