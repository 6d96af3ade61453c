package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a whole node, with systemd and all services, in 512 MiB of RAM while its tree is full. */
@Tag("soak")
@Tag("machines")
class SmallMachineTest extends InteropTest {
    private static final long RAM_BYTES = 512L << 20;
    private static final String CHECKSUM = "cat /etc/pve/full/* | sha256sum";

    /** Fills the tree to its last MiB with new random content. */
    private static final String REWRITE = "mkdir -p /etc/pve/full; for n in $(seq 127); do"
            + " dd if=/dev/urandom of=/etc/pve/full/$n bs=1M count=1 iflag=fullblock status=none || exit; done";

    @Test
    void aFullTreeSurvivesRewritesAndStateExchangesInBothRoles() throws Exception {
        BootedMachinesTestBase.requireContainers();
        try (InstalledCluster cluster = InstalledCluster.create();
                ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor()) {
            // The node with the lowest ID leads an exchange if its tree is among the newest.
            BootedMachine small = cluster.machine(1);
            BootedMachine other = cluster.machine(2);
            MemoryCgroup memory = small.bootWithMemory(RAM_BYTES);
            AtomicLong peak = new AtomicLong();
            Future<?> sampling = sampler.scheduleAtFixedRate(() -> sample(memory, peak), 0, 20, TimeUnit.MILLISECONDS);
            small.await("touch /etc/pve/probe");

            small.output(REWRITE);
            other.output(REWRITE);
            assertSameTree(small, other);

            // The small node receives a new content for every file, while it still holds the old ones.
            small.output("systemctl stop pve-cluster");
            other.output(REWRITE);
            small.output("systemctl start pve-cluster");
            assertSameTree(small, other);
            assertThat(memory.kills()).isZero();

            other.output("systemctl stop pve-cluster");
            small.output(REWRITE);
            other.output("systemctl start pve-cluster");
            assertSameTree(other, small);

            assertThat(small.output("journalctl -q -u pve-cluster -b"))
                    .contains("got 128 inode updates", "sent all (128) updates");
            assertThat(memory.kills()).isZero();
            assertThat(small.output("systemctl show --value -p NRestarts corosync pve-cluster quorate-api")
                            .split("\\s+"))
                    .containsExactly("0", "0", "0");
            assertThat(sampling.isDone()).as("the sampling has failed").isFalse();
            assertThat(peak.get()).as("the group holds the tree").isBetween(127L << 20, RAM_BYTES);
            System.out.println("at most " + (peak.get() >> 20) + " MiB could not be reclaimed");
        }
    }

    private static void sample(MemoryCgroup memory, AtomicLong peak) {
        try {
            peak.accumulateAndGet(memory.unreclaimableBytes(), Math::max);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertSameTree(BootedMachine behind, BootedMachine ahead) {
        // A write is answered only after the exchange, and after all earlier changes.
        behind.await("touch /etc/pve/probe");
        assertThat(behind.output(CHECKSUM)).isEqualTo(ahead.output(CHECKSUM));
    }
}
