package org.quorate.system;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.quorate.system.FaultInjectionDrill.ClusterKind;
import org.quorate.system.FaultInjectionDrill.Ring;

/**
 * Runs every fault-injection drill. Those for three nodes run on a Quorate ring and on a corosync ring, and the others on the rings on which
 * they are recorded. With {@code -Dinterop.record=true} it rewrites the recordings instead.
 */
@Tag("soak")
class AllDrillsTest extends DoctorDrillTestBase {
    @TestFactory
    @MachineTestStep(from = "bare")
    @Order(1)
    Stream<DynamicTest> onARingOfQuorate() throws IOException {
        return allDrills(ClusterKind.THREE, Ring.QUORATE);
    }

    @TestFactory
    @MachineTestStep(from = "bare")
    @Order(2)
    Stream<DynamicTest> onARingOfCorosync() throws IOException {
        return allDrills(ClusterKind.THREE, Ring.COROSYNC);
    }

    @TestFactory
    @MachineTestStep(from = "bare")
    @Order(3)
    Stream<DynamicTest> withAQdevice() throws IOException {
        // Several of these drills stop qnetd. After the third time, the doctor rightly reports for ten minutes that the
        // QDevice keeps failing, so they cannot share a cluster.
        return Stream.concat(
                        allDrills(ClusterKind.QDEVICE, Ring.QUORATE), allDrills(ClusterKind.QDEVICE, Ring.COROSYNC))
                .map(this::spendingItsMachines);
    }

    private DynamicTest spendingItsMachines(DynamicTest test) {
        return dynamicTest(test.getDisplayName(), () -> {
            test.getExecutable().execute();
            spendMachines();
        });
    }

    @TestFactory
    @MachineTestStep(from = "bare")
    @Order(4)
    Stream<DynamicTest> withTwoNode() throws IOException {
        return Stream.concat(
                allDrills(ClusterKind.TWO_NODE, Ring.QUORATE), allDrills(ClusterKind.TWO_NODE, Ring.COROSYNC));
    }

    /**
     * With so many drills, a few that fail must not hold up the run. But on a busy host, one visit waits half a minute
     * for a paused daemon. {@code -Dinterop.patience=SECONDS} suits a slower host.
     */
    @Override
    Duration patience() {
        return Duration.ofSeconds(Long.getLong("interop.patience", 150));
    }

    private Stream<DynamicTest> allDrills(ClusterKind kind, Ring ring) throws IOException {
        boolean runsAll = kind == ClusterKind.THREE && !DrillRecording.IS_ON;
        List<FaultInjectionDrill> drills = ShardPart.of(FaultInjectionDrill.all().stream()
                        .filter(drill -> drill.cluster() == kind && (runsAll || drill.isRecordedOn(ring))))
                .toList();
        String healthy = kind == ClusterKind.THREE ? "healthy" : "healthy-" + kind;
        boolean checksHealth =
                FaultInjectionDrill.isChosen(healthy) && (kind == ClusterKind.THREE || ring == Ring.QUORATE);
        return Stream.concat(
                checksHealth ? Stream.of(healthTest(healthy, kind, ring)) : Stream.empty(),
                drills.isEmpty() ? Stream.empty() : tests(ring, drills, _ -> !DrillRecording.IS_ON));
    }
}
