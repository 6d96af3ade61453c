package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class RepeatedEvictionCheckTest {
    private static FakeClusterFacts evictions(int count) {
        FakeClusterFacts cluster = new FakeClusterFacts(3);
        for (long minutes = count; minutes > 0; minutes--) {
            cluster.log(1, 60_000 * minutes, "A new membership (1.9) was formed. Members left: 3")
                    .log(1, 60_000 * minutes, "Failed to receive the leave message. failed: 3")
                    .log(3, 60_000 * minutes, "A new membership (3.9) was formed. Members left: 1 2").log(
                    3, 60_000 * minutes, "Failed to receive the leave message. failed: 1 2");
        }
        return cluster;
    }

    @Test
    void onlyTheNodeThatDropsOutIsBlamed() {
        assertThat(evictions(3)
                        .first(new RepeatedEvictionCheck(), Severity.WARNING)
                        .headline())
                .isEqualTo("pvhp3 (node 3) has dropped out of the cluster 3 times in the last hour");
        assertThat(evictions(3).report().findings()).extracting(Finding::node).containsExactly(3L);
    }

    @Test
    void aNodeIsNotBlamedForTheOneWhoseIdItHasGot() {
        List<LoggedEvent> events = new ArrayList<>(List.of(
                loss(9),
                loss(8),
                loss(7),
                reload(6, "node 3 (old) was removed"),
                reload(5, "node 3 (pvhp3) was added")));
        assertThat(new FakeClusterFacts(3).set(1, "/events", events).report().findings())
                .isEmpty();

        events.addAll(List.of(loss(3), loss(2), loss(1)));
        assertThat(new FakeClusterFacts(3)
                        .set(1, "/events", events)
                        .first(new RepeatedEvictionCheck(), Severity.WARNING)
                        .headline())
                .contains(" 3 times ");
    }

    private static LoggedEvent loss(long minutesAgo) {
        return event(minutesAgo, LoggedEvent.Kind.RING, List.of(3L), "failure", "1.9");
    }

    private static LoggedEvent reload(long minutesAgo, String change) {
        return event(minutesAgo, LoggedEvent.Kind.RELOADED, List.of(), LoggedEvent.APPLIED, change);
    }

    private static LoggedEvent event(
            long minutesAgo, LoggedEvent.Kind kind, List<Long> left, String cause, String text) {
        return new LoggedEvent(
                FakeClusterFacts.NOW - 60_000 * minutesAgo, kind, 0, -1, 0, List.of(), left, cause, text);
    }

    @Test
    void twoLossesAreNoPattern() {
        assertThat(evictions(2).report().findings()).isEmpty();
    }
}
