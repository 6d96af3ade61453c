package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.NullNode;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QnetdOtherAuthorityCheckTest {
    private final FakeQdeviceCluster cluster = new FakeQdeviceCluster();

    @Test
    void theJournalStandsInForAnUnfinishedHandshake() {
        String line = "Server certificate verification failure. (-8182): Peer's certificate has an invalid signature.";
        cluster.cut(0, Outcome.ANSWERED, 1, 2)
                .says(1, "", line)
                .says(2, "", line)
                .facts
                .all("/device/servers/0/probe/certificate", NullNode.getInstance());
        assertThat(cluster.facts
                        .first(new QnetdOtherAuthorityCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("corosync-qdevice on pvhp1 says: " + line);
    }

    @Test
    void theLoginIsTriedBeforeTheRemoval() {
        cluster.cut(0, Outcome.ANSWERED, 1, 2).facts.all("/device/servers/0/probe/certificate/trusted", false);
        Finding finding = cluster.facts.first(new QnetdOtherAuthorityCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("has a new CA");
        assertThat(finding.command())
                .isEqualTo(
                        "ssh -o BatchMode=yes root@10.77.0.9 true && pvecm qdevice remove && pvecm qdevice setup 10.77.0.9");
    }

    @Test
    void theTokenIsFetchedBeforeTheRemoval() {
        cluster.cut(0, Outcome.ANSWERED, 1, 2)
                .facts
                .all("/device/servers/0/probe/certificate/trusted", false)
                .all("/device/invited", true);
        Finding finding = cluster.facts.first(new QnetdOtherAuthorityCheck(), Severity.WARNING);
        assertThat(finding.command())
                .contains(
                        "invite --address 10.77.0.9 ward) && pvecm qdevice remove && pvecm qdevice setup --invite \"$token1\"");
    }

    @Test
    void oneNodeHasAnOldStore() {
        cluster.cut(0, Outcome.ANSWERED, 2).facts.set(2, "/device/servers/0/probe/certificate/trusted", false);
        Finding finding = cluster.facts.first(new QnetdOtherAuthorityCheck(), Severity.WARNING);
        assertThat(finding.advice()).contains("Copy the certificate store from pvhp1");
    }

    @Test
    void theSubcodeStandsInForAnUnfinishedHandshake() {
        cluster.cut(0, Outcome.ANSWERED, 2)
                .says(2, "qnetd-tls-failed", "in any words")
                .facts
                .set(2, "/services/units/corosync-qdevice/problem/subcode", "untrusted-certificate")
                .set(2, "/device/servers/0/probe/certificate", null);
        assertThat(cluster.facts
                        .first(new QnetdOtherAuthorityCheck(), Severity.WARNING)
                        .headline())
                .contains("another CA");
    }
}
