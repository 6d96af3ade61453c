package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** Tests how long callers wait while the ring delivers nothing. */
class CallTimeoutTest extends SteppedGroupTestBase {
    private static final RingTimeouts OF_32_NODES = new RingTimeouts(22_500, 27_000);
    private static final Result BUSY = Result.refused(Errno.EBUSY);
    private static final Result UNKNOWN = Result.refused(Errno.EIO);

    private void stall(int seconds) {
        for (int i = 0; i < seconds; i++) {
            group.tick();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3650, 4380, 10000, 30",
        "6250, 7500, 10000, 30",
        "6900, 8280, 10000, 33",
        "22500, 27000, 10000, 82",
        "43300, 51960, 10000, 110",
        "3000, 3600, 30000, 70"
    })
    void aWriteAndASyncFailAtTheTimeout(long token, long consensus, long device, int seconds) {
        a.writing.timeoutsChanged(new RingTimeouts(token, consensus), new QdeviceTimeouts(device, 3 * device));
        a.writing.sync(results::add);
        create(a, "new");
        stall(seconds - 1);
        assertThat(results).isEmpty();
        stall(1);
        assertThat(results).containsExactly(UNKNOWN, BUSY);
        assertThat(a.lines)
                .anyMatch(line ->
                        line.endsWith("could not confirm the creation of 'new', other nodes might have applied it"));
        assertThat(a.lines)
                .filteredOn(line -> line.contains("after waiting " + seconds + " s"))
                .hasSize(2);
    }

    @Test
    void aWriteOutlastsTheEvictionOfANodeFromALargeRing() {
        a.writing.timeoutsChanged(OF_32_NODES, QdeviceTimeouts.DEFAULT);
        create(a, "new");
        stall(55);
        group.leave(c);
        group.deliverAll();
        assertThat(results).containsExactly(Result.OK);
    }

    @Test
    void anAppendThatWaitsForItsTurnFollowsAReload() throws Exception {
        var _ = group.joinOriginal(9);
        group.deliverAll();
        a.writing.append(TreePath.of("old"), new byte[1], results::add);
        stall(20);
        a.writing.timeoutsChanged(OF_32_NODES, QdeviceTimeouts.DEFAULT);
        stall(35);
        group.deliverAll();
        assertThat(results).containsExactly(Result.written(1));
    }
}
