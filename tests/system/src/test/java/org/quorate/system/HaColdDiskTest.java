package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The second machine has everything but Debian's base system on a disk that is dropped from the page cache. */
@Tag("soak")
class HaColdDiskTest extends HaLeaseTestBase {
    private static final List<String> TOOLS = List.of(
            "corosync-cfgtool -s",
            "corosync-cfgtool -n",
            "corosync-cfgtool -R",
            "corosync-cfgtool -L",
            "corosync-quorumtool -s",
            "corosync-cmapctl",
            "corosync-cmapctl -m stats",
            "corosync-cpgtool",
            "corosync-blackbox",
            "pvecm status",
            "ha-manager status",
            "quorate status || :",
            "quorate doctor || :");

    @Test
    @MachineTestStep(from = "fiveUnits")
    void theRealTimeThreadsReadNothingAndOutlastAHangingDisk() throws IOException {
        LoopDisk disk = LoopDisk.create();
        room.<Closeable>attach(disk::close);
        bootSecondMachineFrom(disk);
        assertAStallAtTheGuardsStartResetsNothing(disk);
        addServices();
        Map<Path, RealTimeThreads> before = new HashMap<>();
        for (String unit : List.of("corosync", "watchdog-mux")) {
            String pid = two.output(mainPid(unit)).strip();
            Path process = two.processes().getFirst().resolveSibling(pid);
            before.put(process, RealTimeThreads.of(process));
        }
        note(two.output("ps -o rss,pss,comm -C corosync,watchdog-mux,pmxcfs"));

        for (String tool : TOOLS) {
            disk.dropCaches();
            two.output(tool);
        }
        disk.dropCaches();
        editCorosyncConf("s/^totem \\{/$&\\n  knet_compression_model: zlib/");
        two.await("corosync-cmapctl -g totem.knet_compression_model | grep zlib");

        // The first machine keeps its quorum and its lease only if the second one goes on voting.
        disk.dropCaches();
        assertRecovered("power loss while another machine's disk hangs", three, () -> {
            // After 30 s without progress of its manager, the guard also runs systemctl to inspect the services.
            Duration stall = Duration.ofSeconds(40);
            disk.hang(stall);
            three.pullThePlug();
            Deadline.in(stall.minusSeconds(5)).elapse();
            assertThat(one.output("corosync-quorumtool -s")).containsPattern("Nodes: +2");
        });
        assertNothingWasContained();
        before.forEach((process, earlier) -> RealTimeThreads.of(process).assertNoReadsSince(earlier));
        assertThat(two.output("cat /var/lib/corosync/history"))
                .contains("hangs or is very slow")
                .doesNotContain("Consider token timeout increase");
    }

    private void assertAStallAtTheGuardsStartResetsNothing(LoopDisk disk) {
        assertThat(two.watchdogEvents()).isEmpty();
        disk.dropCaches();
        two.output("systemctl start --no-block watchdog-mux");
        Deadline.seconds(60)
                .await(
                        "the guard to arm the watchdog",
                        () -> !two.watchdogEvents().isEmpty());
        Duration beyondTimeout = Duration.ofSeconds(13);
        disk.hang(beyondTimeout);
        Deadline.in(beyondTimeout).elapse();
        assertThat(two.watchdogEvents()).containsExactly("armed");
    }

    private void bootSecondMachineFrom(LoopDisk disk) throws IOException {
        two.pullThePlug();
        for (String layer : List.of("upper", "work")) {
            Path usual = two.shared().resolveSibling("m2").resolve(layer);
            ExternalCommand.of("mv", usual.toString(), disk.root().toString()).output();
            Files.createSymbolicLink(usual, disk.root().resolve(layer));
        }
        two.bootAgain();
        assertOneCluster(one, two, three);
    }
}
