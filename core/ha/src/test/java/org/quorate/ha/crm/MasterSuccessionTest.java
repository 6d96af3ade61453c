package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeGuards;
import org.quorate.ha.lease.Roster;

final class MasterSuccessionTest {
    @ParameterizedTest
    @CsvSource({"60, 30", "0, 75"})
    void onlyAnEvictionSinceTheLastRenewalExcusesASilentMaster(int secondsSinceEviction, int silenceSeconds) {
        FakeCluster cluster = FakeCluster.safe(5);
        FakeGuards guards = new FakeGuards(cluster);
        cluster.roster = new Roster(requireNonNull(cluster.roster).members(), 0, 60_000);
        cluster.add("vm:100", "n2");
        cluster.run(130);
        cluster.node("n5").powerOff();
        guards.silentNode = 5;
        cluster.run(secondsSinceEviction);

        cluster.node("n1").dropCrm();

        cluster.run(silenceSeconds - 12);
        assertThat(cluster.status().masterNode).isEqualTo("n1");
        cluster.run(24);
        assertThat(cluster.status().masterNode).isEqualTo("n2");
    }
}
