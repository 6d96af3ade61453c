package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

final class JobQueueTest {
    private static final class EndlessWorkers implements Workers {
        @Override
        public Supplier<OptionalInt> begin(IntSupplier work) {
            return OptionalInt::empty;
        }

        @Override
        public void awaitAny(long millis) {}
    }

    @Test
    void twentyUnitsStartAtOnceWhileGuestsKeepTheirLimit() {
        FakeCluster cluster = FakeCluster.safe(1);
        FakeNode node = cluster.node("n1");
        ManagerStatus status = new ManagerStatus();
        for (int i = 100; i < 120; i++) {
            for (String sid : List.of("ct:" + i, "systemd:u" + i + ".service")) {
                cluster.add(sid, "n1");
                status.services.put(sid, new ServiceEntry(ServiceState.STARTED, "n1", sid));
            }
        }
        JobQueue queue = new JobQueue(node.environment(GuardLink.NONE), node, new EndlessWorkers());
        queue.fill(status, _ -> true);

        assertThat(queue.run(status, _ -> true, () -> true)).isFalse();
        assertThat(queue.busyServices())
                .hasSize(24)
                .filteredOn(ServiceIds::isHostService)
                .hasSize(20);
    }
}
