package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QnetdUnreachableCheckTest {
    private final FakeQdeviceCluster cluster = new FakeQdeviceCluster();

    @Test
    void refusedEverywhere() {
        cluster.cut(0, Outcome.REFUSED, 1, 2);
        Finding finding = cluster.facts.first(new QnetdUnreachableCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("is unreachable: nothing listens on TCP port 5403");
        assertThat(finding.command())
                .isEqualTo("ssh root@10.77.0.9 'quorate doctor || systemctl status corosync-qnetd'");
    }

    @Test
    void oneOfTwoServersIsDead() {
        cluster.key("net.second_host", "10.77.0.8")
                .servers(
                        FakeQdeviceCluster.connected(FakeQdeviceCluster.HOST),
                        FakeQdeviceCluster.connected("10.77.0.8"))
                .cut(1, Outcome.REFUSED, 1, 2);
        Finding finding = cluster.facts.first(new QnetdUnreachableCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("the second qnetd 10.77.0.8 is unreachable");
        assertThat(finding.command()).contains("root@10.77.0.8");
    }

    @Test
    void onlyOneNodeIsCutOff() {
        cluster.cut(0, Outcome.TIMED_OUT, 2);
        Finding finding = cluster.facts.first(new QnetdUnreachableCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("unreachable from pvhp2");
        assertThat(finding.evidence()).anyMatch(line -> line.contains("connected to pvhp1"));
        assertThat(finding.command()).isEqualTo("");
    }

    @Test
    void theNodesOwnFirewall() {
        cluster.cut(0, Outcome.TIMED_OUT, 1)
                .facts
                .set(
                        1,
                        "/device/servers/0/rules",
                        List.of(new SuspectFirewallRule("inet", "site", "out", true, 4, "tcp dport 5403 drop", 0, -1)));
        Finding finding = cluster.facts.first(new QnetdUnreachableCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("the firewall on pvhp1");
        assertThat(finding.command()).isEqualTo("nft insert rule inet site out tcp dport 5403 accept");
    }

    @Test
    void anOlderReleaseCannotChooseTheHost() {
        cluster.facts.all(
                "/device", new QdeviceFacts("told", 5403, "Connection refused", 0, null, false, false, List.of()));
        Finding finding = cluster.facts.first(new QnetdUnreachableCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("(qnetd) told is unreachable");
        assertThat(finding.command()).contains("root@10.77.0.9");
    }
}
