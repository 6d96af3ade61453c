package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaDeviceFacts;
import org.quorate.diagnosis.finding.Severity;

class VirtualMachineFencingCheckTest {
    @Test
    void aLeasedClusterOnPhysicalMachinesIsHealthy() {
        assertSilent(leased());
    }

    @Test
    void withoutAFenceDeviceItsServicesWouldWait() {
        FakeClusterFacts cluster =
                leased().all(PVHP3 + "guard/virtual_machine", true).all(PVHP3 + "guard/obstacle", "virtual_machine");
        assertThat(cluster.first(new VirtualMachineFencingCheck(), Severity.WARNING)
                        .evidence())
                .contains("without a fence device: pvhp3 (node 3)");
        assertSilent(cluster.all(PVHP3 + "guard/fence_device", true).all(PVHP3 + "guard/obstacle", "none"));
    }

    @Test
    void anAgentThatCannotProveThatItIsOffIsNoted() {
        HaDeviceFacts devices = new HaDeviceFacts("", List.of(), List.of(), List.of("pvhp3"));
        assertThat(leased().all("/ha/devices", devices)
                        .first(new VirtualMachineFencingCheck(), Severity.NOTE)
                        .evidence())
                .contains("it may say the same of a suspended machine, for pvhp3");
    }

    @Test
    void theWordThatNoMachineIsPausedIsNotedEvenWithAFenceDevice() {
        FakeClusterFacts cluster = leased().all(PVHP3 + "guard/virtual_machine", true)
                .all(PVHP3 + "guard/fence_device", true)
                .all(STATE + "leases/in_virtual_machines", true);
        assertThat(cluster.first(new VirtualMachineFencingCheck(), Severity.NOTE)
                        .advice())
                .contains("--lease-in-vms 0");
    }
}
