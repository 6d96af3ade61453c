package org.quorate.diagnosis.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DeafClientTest {
    private final Ward ward = new Ward(3);

    @Test
    void thousandsWait() {
        Finding finding = ward.set(1, "/ring/clients", List.of(new Ring.Client(77, "dlm", 5000)))
                .first(new DeafClient(), Severity.WARNING);
        assertThat(finding.headline()).contains("dlm (process 77)");
        assertThat(finding.command()).isEqualTo("kill -CONT 77");
    }
}
