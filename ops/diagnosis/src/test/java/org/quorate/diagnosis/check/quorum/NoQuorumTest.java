package org.quorate.diagnosis.check.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;

class NoQuorumTest {
    private final Ward ward = new Ward(3);

    @Test
    void itComesAfterItsCause() {
        ward.out(1).set(1, "/conf/key_fingerprint", "ff");
        assertThat(ward.report().findings()).extracting(Finding::code).startsWith("QR-CONF-006", "QR-QUORUM-002");
        assertThat(ward.report().findings().get(1).advice()).contains("do not lower the expected votes here");
    }
}
