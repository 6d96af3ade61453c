package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.replay.InlineWorkers;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

final class JobQueueTest {
    private static final class ManualWorkers implements Workers {
        OptionalInt outcome = OptionalInt.empty();

        @Override
        public Supplier<OptionalInt> begin(IntSupplier work) {
            return () -> outcome;
        }

        @Override
        public void awaitAny(long millis) {}
    }

    private final FakeCluster cluster = FakeCluster.safe(1);
    private final FakeNode node = cluster.node("n1");
    private final ManagerStatus status = new ManagerStatus();

    private void addStarted(String sid) {
        cluster.add(sid, "n1");
        status.services.put(sid, new ServiceEntry(ServiceState.STARTED, "n1", sid));
    }

    @Test
    void twentyUnitsStartAtOnceWhileGuestsKeepTheirLimit() {
        for (int i = 100; i < 120; i++) {
            addStarted("ct:" + i);
            addStarted("systemd:u" + i + ".service");
        }
        JobQueue queue = new JobQueue(node.environment(GuardLink.NONE), node, new ManualWorkers());
        queue.fill(status, _ -> true);

        assertThat(queue.run(status, _ -> true, () -> true)).isFalse();
        assertThat(queue.busyServices())
                .hasSize(24)
                .filteredOn(ServiceIds::isHostService)
                .hasSize(20);
    }

    @Test
    void quickRoundsDoNotShortenThePatienceWithFailedQueries() {
        addStarted("vm:100");
        JobQueue queue = new JobQueue(node.environment(GuardLink.NONE), node, new InlineWorkers());
        node.failingQueries = Integer.MAX_VALUE;
        for (int round = 0; round < 50; round++) {
            queue.fill(status, _ -> true);
            assertThat(queue.run(status, _ -> true, null)).isTrue();
        }
        assertThat(queue.results()).isEmpty();
    }

    @Test
    void aFinishedJobThatCannotBeCollectedAsksForOneRoundOnly() {
        addStarted("systemd:web.service");
        ManualWorkers workers = new ManualWorkers();
        JobQueue queue = new JobQueue(node.environment(GuardLink.NONE), node, workers);
        queue.fill(status, _ -> true);
        assertThat(queue.run(status, _ -> true, () -> true)).isFalse();
        workers.outcome = OptionalInt.of(0);
        assertThat(queue.hasFinishedJob()).isTrue();

        assertThat(queue.beginRound()).isFalse();
        assertThat(queue.hasFinishedJob()).isFalse();
        assertThat(queue.run(status, _ -> true, null)).isTrue();
        assertThat(queue.results()).hasSize(1);
    }
}
