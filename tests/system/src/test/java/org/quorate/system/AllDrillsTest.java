package org.quorate.system;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs every fault-injection drill on a Quorate ring and on a corosync ring. With {@code -Dinterop.record=true} it
 * rewrites the recordings instead.
 */
@Tag("soak")
class AllDrillsTest extends DoctorDrillTestBase {
    @TestFactory
    @MachineTestStep(from = "healthyCluster", to = "healthyCluster")
    @Order(1)
    Stream<DynamicTest> onARingOfQuorate() throws IOException {
        return allDrills(FaultInjectionDrill.Ring.QUORATE);
    }

    @TestFactory
    @MachineTestStep(from = "healthyCluster")
    @Order(2)
    Stream<DynamicTest> onARingOfCorosync() throws IOException {
        changeToRealCorosync();
        return allDrills(FaultInjectionDrill.Ring.COROSYNC);
    }

    private Stream<DynamicTest> allDrills(FaultInjectionDrill.Ring ring) throws IOException {
        DoctorRunResult healthy = awaitHealth(one);
        if (!DrillRecording.IS_ON) {
            return tests(ring, FaultInjectionDrill.all(), _ -> true);
        }
        DrillRecording.write(ring, "healthy", healthy.facts(), "");
        List<FaultInjectionDrill> recorded = FaultInjectionDrill.all().stream()
                .filter(drill -> drill.isRecordedOn(ring))
                .toList();
        return recorded.isEmpty() ? Stream.empty() : tests(ring, recorded, _ -> false);
    }
}
