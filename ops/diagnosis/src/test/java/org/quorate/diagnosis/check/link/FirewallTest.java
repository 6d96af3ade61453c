package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.check.node.Absent;
import org.quorate.diagnosis.fact.FilterRule;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class FirewallTest {
    private final Ward ward = new Ward(3);

    @Test
    void theRemedyIsForAllNodesThatTheRuleHits() {
        ward.set(1, "/ring/links/1/connected", false)
                .set(
                        1,
                        "/rules",
                        List.of(
                                new FilterRule("inet", "f", "input", false, 7, "drop", 2, 1),
                                new FilterRule("inet", "f", "input", false, 7, "drop", 3, 1)));
        assertThat(ward.first(new Firewall(), Severity.WARNING).command()).contains("{10.77.1.2,10.77.1.3}");
    }

    @Test
    void aNodeThatIsOffIsNotBlamedOnIt() {
        ward.out(3)
                .silent(3)
                .set(
                        1,
                        "/rules",
                        List.of(
                                new FilterRule("inet", "f", "input", false, 0, "policy drop", 3, 0),
                                new FilterRule("inet", "f", "input", false, 0, "policy drop", 3, 1)));
        assertThat(ward.first(new Absent(), Severity.FAILURE).node()).isEqualTo(3);
    }

    @Test
    void aPolicy() {
        Finding finding = ward.down(1, 1)
                .set(1, "/rules", List.of(new FilterRule("inet", "filter", "input", false, 0, "policy drop", 2, 1)))
                .first(new Firewall(), Severity.WARNING);
        assertThat(finding.headline()).contains("blocks incoming packets on link 1");
        assertThat(finding.command())
                .isEqualTo("nft insert rule inet filter input ip saddr \"{10.77.1.2}\" udp dport \"{5406}\" accept");
    }

    @Test
    void aRuleAloneIsNoFinding() {
        assertThat(ward.set(1, "/rules", List.of(new FilterRule("inet", "filter", "input", false, 7, "drop", 2, 1)))
                        .report()
                        .findings())
                .isEmpty();
    }
}
