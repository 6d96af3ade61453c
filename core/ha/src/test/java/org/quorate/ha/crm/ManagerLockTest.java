package org.quorate.ha.crm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Locks;

class ManagerLockTest {
    @Test
    void aLockThatCameOnlyAfterTheEvictionOfANodeDoesNotResetTheNewMaster() {
        FakeCluster cluster = FakeCluster.safe(3);
        FakeNode node = cluster.node("n1");
        HaEnvironment env = node.environment(GuardLink.NONE);
        ManagerLock lock = new ManagerLock(env, new LockWatch(env));
        node.nextChangeMillis = 70_000;

        assertThat(lock.take()).isEqualTo(Locks.Outcome.ACQUIRED);
        lock.openWatchdog();
        cluster.run(30);

        assertThat(node.resets).isZero();
    }
}
