package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.assertSilent;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SlowFailoverCheckTest {
    private final FakeClusterFacts cluster =
            leased().confAll("totem.token", "12100").confAll("totem.consensus", "14520");

    @Test
    void theRealTimeAndTheCureAreNamed() {
        Finding finding = cluster.first(new SlowFailoverCheck(), Severity.WARNING);

        assertThat(finding.headline()).contains("up to 33 s instead of 20 s");
        assertThat(finding.command())
                .contains("token: 6000/", "token_coefficient: 0/", "consensus:/d")
                .doesNotContain("consensus: ");
    }

    @Test
    void aMissedDefaultIsOnlyANote() {
        cluster.confAll("totem.token", "43300")
                .confAll("totem.consensus", "51960")
                .all(FakeHaCluster.STATE + "leases/failover_seconds", 100);

        assertThat(cluster.first(new SlowFailoverCheck(), Severity.NOTE).headline())
                .contains("102 s instead of 100 s");
    }

    @Test
    void theCureEndsTheFinding() {
        assertSilent(cluster.confAll("totem.token", "6000").confAll("totem.consensus", "7200"));
    }

    @Test
    void aSilenceTimeoutEndsItToo() {
        assertSilent(cluster.confAll("totem.silence_timeout", "10000"));
    }

    @Test
    void theTimeoutOfAQdeviceCounts() {
        cluster.confAll("quorum.device.model", "net").confAll("quorum.device.timeout", "20000");

        assertThat(HaOverview.current(cluster.facts())
                        .flatMap(HaOverview::missedFailoverTime)
                        .orElseThrow()
                        .describe())
                .contains("47 s instead of 44 s", "the lease is longer by token + consensus");
    }
}
