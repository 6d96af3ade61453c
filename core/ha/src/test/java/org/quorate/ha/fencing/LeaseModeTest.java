package org.quorate.ha.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.store.PveStore;

/** The proof that a lease has expired, for a node that gets no grants and extends its lease through the files. */
final class LeaseModeTest {
    private static final Roster ROSTER = new Roster(
            IntStream.rangeClosed(1, 3)
                    .mapToObj(id -> new Roster.Member(id, "n" + id, 1, List.of()))
                    .toList(),
            0,
            0);
    private static final long EXTENSION = 17_000;

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final LeaseMode leases = new LeaseMode(cluster.node("n1").environment(_ -> Optional.of(guardStatus())));
    private long now = 1000;

    private GuardStatus guardStatus() {
        return new GuardStatus(
                true,
                now,
                GuardStatus.Phase.IDLE,
                true,
                ROSTER.votes(),
                false,
                0,
                0,
                0,
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeMap<>(Map.of(2, now)),
                new GuardStatus.Peers(
                        StatusVersion.NONE, Set.of(), Set.of(), Set.of(), new TreeMap<>(), new TreeMap<>()));
    }

    private void extend() {
        cluster.write(PveStore.lrmStatusPath("n2"), """
                {"quorate": {"guard": "leased", "lease": {"votes": "%s", "extended": %d, "extension": %d}}}
                """.formatted(ROSTER.votes(), now, EXTENSION));
    }

    /** Asks the guard but does not update the reports, as a master does between two rounds. */
    private boolean hasExpiredAfter(long millis) {
        now += millis;
        assertThat(leases.query()).isPresent();
        return leases.hasExpired("n2", ROSTER.votes(), 0);
    }

    @BeforeEach
    void seeAnExtensionThatStillLasts() {
        cluster.roster = ROSTER;
        extend();
        leases.update();
        assertThat(hasExpiredAfter(EXTENSION - 1)).isFalse();
    }

    @Test
    void theLeaseExpiresAfterItsLastExtension() {
        assertThat(hasExpiredAfter(1000)).isTrue();
    }

    @Test
    void anExtensionSinceTheLastUpdateIsAwaited() {
        extend();
        assertThat(hasExpiredAfter(1000)).isFalse();

        leases.update();
        assertThat(hasExpiredAfter(EXTENSION)).isFalse();
        assertThat(hasExpiredAfter(1000)).isTrue();
    }

    @Test
    void anExtensionCountsFromThePollThatFirstSeesIt() {
        extend();
        now += 500;
        assertThat(leases.poll()).isPresent();
        now += 9000;
        assertThat(leases.poll()).isPresent();
        leases.update();

        assertThat(hasExpiredAfter(LeaseTimes.withDrift(EXTENSION) - 9000)).isFalse();
        assertThat(hasExpiredAfter(1)).isTrue();
    }

    @Test
    void aPollThatCannotReadTheReportKeepsTheExtension() {
        cluster.node("n1").isMounted = false;
        assertThat(leases.poll()).isPresent();
        cluster.node("n1").isMounted = true;

        assertThat(hasExpiredAfter(1)).isFalse();
    }

    @Test
    void aReportThatCannotBeReadAgainProvesNothing() {
        cluster.node("n1").isMounted = false;
        assertThat(hasExpiredAfter(1000)).isFalse();
    }
}
