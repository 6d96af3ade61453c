package org.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.client.ClusterException;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;

/**
 * Members send as fast as they can while one reads more slowly. The slow reader never falls far behind, and no member
 * is disconnected.
 */
class SlowReaderTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int SIZE = 10_000;
    private static final int MESSAGES = 3000;
    private static final long MIB = 1024 * 1024;

    private final TestCluster nodes = TestCluster.ofNodes(3, 21);

    /** Spends a fixed time on each message. */
    private final class Reader implements GroupListener {
        final Duration work;
        int heard;
        int heardOfOwnNode;
        int lost;

        Reader(Duration work) {
            this.work = work;
        }

        @Override
        public void onMessage(GroupMessage message) {
            heard++;
            heardOfOwnNode += message.sender().nodeId() == 1 ? 1 : 0;
            if (work.isPositive()) {
                nodes.run(work);
            }
        }

        @Override
        public void onChange(GroupChange change) {}

        @Override
        public void onLost(ClusterException cause) {
            lost++;
        }
    }

    private void flood(int id, Group group) {
        nodes.start("flood " + id, () -> {
            while (true) {
                group.send(new byte[SIZE]);
            }
        });
    }

    @Test
    void theRingIsNoFasterThanItsSlowestReader() {
        Reader slow = new Reader(Duration.ofMillis(2));
        Reader fast = new Reader(Duration.ZERO);
        try (nodes) {
            nodes.awaitRing();
            Group one = nodes.connect(1).join("group", slow);
            Group two = nodes.connect(2).join("group", fast);
            flood(1, one);
            flood(2, two);
            for (int second = 1; second <= 5; second++) {
                nodes.run(Duration.ofSeconds(1));
                assertThat((long) (fast.heard - slow.heard) * SIZE).isLessThan(8 * MIB);
            }
            // The slow member reads at its full speed throughout, and it is not prevented from sending.
            assertThat(slow.heard).isGreaterThan(2000);
            assertThat(slow.heardOfOwnNode).isBetween(slow.heard / 5, slow.heard * 4 / 5);
            assertThat(slow.lost + fast.lost).isZero();
        }
    }

    @Test
    void whoDoesNotReadHoldsUpTheOthersForThreeSeconds() {
        Reader standing = new Reader(MINUTE);
        Reader fast = new Reader(Duration.ZERO);
        try (nodes) {
            nodes.awaitRing();
            Group _ = nodes.connect(1).join("group", standing);
            Group two = nodes.connect(2).join("group", fast);
            nodes.start("sender", () -> {
                for (int i = 0; i < MESSAGES; i++) {
                    two.send(new byte[SIZE]);
                }
            });
            nodes.run(Duration.ofMillis(2500));
            assertThat((long) fast.heard * SIZE).isLessThan(8 * MIB);
            nodes.run(Duration.ofSeconds(1));
            assertThat(fast.heard).isEqualTo(MESSAGES);
        }
    }
}
