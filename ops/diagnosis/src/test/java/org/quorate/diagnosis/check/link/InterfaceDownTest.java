package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class InterfaceDownTest {
    private final Ward ward = new Ward(3);

    @Test
    void switchedOff() {
        Finding finding = ward.down(1, 1).set(1, "/adapters/1/up", false).first(new InterfaceDown(), Severity.WARNING);
        assertThat(finding.headline()).contains("eth1 on pvhp1 (node 1) is administratively down");
        assertThat(finding.command()).isEqualTo("ip link set dev eth1 up");
    }

    @Test
    void noCarrier() {
        Finding finding =
                ward.down(1, 1).set(1, "/adapters/1/carrier", false).first(new InterfaceDown(), Severity.WARNING);
        assertThat(finding.headline()).contains("has no carrier");
        assertThat(finding.command()).isEqualTo("ip -s link show dev eth1");
    }
}
