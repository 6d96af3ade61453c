package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.WEB;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.event;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.service;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.with;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaDeviceFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.finding.Severity;

class FailingFenceDeviceCheckTest {
    @Test
    void aFailedTestIsReportedBeforeTheDeviceIsNeeded() {
        HaDeviceFacts.FenceFault fault = new HaDeviceFacts.FenceFault("pvhp3", "pdu", "does not answer", false);
        assertThat(leased().all("/ha/devices", new HaDeviceFacts("", List.of(), List.of(fault), List.of()))
                        .first(new FailingFenceDeviceCheck(), Severity.WARNING)
                        .command())
                .endsWith("fence-test pvhp3");
    }

    @Test
    void theCommandTestsTheDevice() {
        assertThat(leased().all(PVHP3 + "fence_device_fails", true)
                        .first(new FailingFenceDeviceCheck(), Severity.FAILURE)
                        .command())
                .endsWith("fence-test pvhp3");
    }

    @Test
    void theAgentIsQuoted() {
        FakeClusterFacts cluster = with(service(WEB, true))
                .all(PVHP3 + "fence_device_fails", true)
                .set(2, "/ha/events", List.of(event(HaFacts.Event.FENCE_DEVICE_FAILED, 100, "", "login refused")));
        assertThat(cluster.first(new FailingFenceDeviceCheck(), Severity.FAILURE)
                        .evidence())
                .anyMatch(line -> line.endsWith("login refused"));
    }
}
