package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.delnode;
import static org.quorate.management.simulation.OperationScenarios.on;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.spi.FileAccess;

/** The operations wait for as long as the ring's own timeouts allow the eviction of a node to take. */
class LargeRingTest {
    /** This is token + consensus with the token timeout of 64 nodes. */
    private static final Duration EVICTION = Duration.ofSeconds(96);

    private static final FakeCluster SMALL = after(
            withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2), add("b"));
    private static final FakeCluster LARGE = after(SMALL, setToken(43_300));

    @Test
    void delnodeOutlastsAnEviction() {
        FakeCluster cluster = slow(LARGE);

        assertThat(delnode("b").run(cluster)).as("%s", cluster.transcript).isTrue();
        assertThat(cluster.node("a").files.content(EtcPve.COROSYNC_CONF)).doesNotContain("name: b");
    }

    @Test
    void aJoinAndItsVoteOutlastAnEviction() {
        FakeCluster cluster = slow(withMachine(LARGE, "c", "c", 3));

        assertThat(add("c").run(cluster)).as("%s", cluster.transcript).isTrue();
        assertThat(cluster.node("a").confOnDisk().allVotes()).isEqualTo(3);
    }

    @Test
    void aSmallRingGetsNoMoreTime() {
        FakeCluster cluster = slow(SMALL);

        assertThat(setToken(4000).run(cluster)).isFalse();
        assertThat(cluster.transcript).anyMatch(line -> line.contains("the change was rolled back"));
    }

    @Test
    void aRejectedChangeIsRolledBackBeforeItsLockCanExpire() {
        FakeCluster cluster = LARGE.copy();
        cluster.ringDelay = Duration.ofHours(1);
        List<String> atExpiry = new ArrayList<>();
        cluster.after(Duration.ofSeconds(119), () -> atExpiry.add("the command still waits"));

        assertThat(setToken(43_301).run(cluster)).isFalse();
        assertThat(atExpiry).isEmpty();
        assertThat(cluster.node("a").files.content(EtcPve.COROSYNC_CONF)).doesNotContain("43301");
    }

    private static FakeCluster slow(FakeCluster start) {
        FakeCluster cluster = start.copy();
        cluster.ringDelay = EVICTION;
        return cluster;
    }

    private static OperationScenario.Operation setToken(int millis) {
        return on("a", (managedHost, operator) -> {
            try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                    CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
                change.publish(conf -> conf.root().sections("totem").getFirst().set("token", Integer.toString(millis)));
            }
        });
    }
}
