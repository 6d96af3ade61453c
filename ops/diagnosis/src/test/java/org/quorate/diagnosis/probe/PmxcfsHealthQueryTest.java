package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.ReplicationFacts;

class PmxcfsHealthQueryTest {
    @Test
    void onlyAnObjectionIsARefusal() {
        assertThat(PmxcfsHealthQuery.parse(
                                "awaited 2 3\nnewer-files-on 3\nlater x\nmode START_SYNC\nstalled 12\nverdict 7 0badf00d refused no key\nversion 9\nunknown-operations 0 14\n")
                        .replication())
                .isEqualTo(new ReplicationFacts(
                        "START_SYNC",
                        9,
                        "",
                        0,
                        12_000,
                        "",
                        List.of(2L, 3L),
                        false,
                        7,
                        "no key",
                        List.of(3L),
                        List.of(0L, 14L)));
        assertThat(PmxcfsHealthQuery.parse("verdict 7 0badf00d kept\n")
                        .replication()
                        .refusedVersion())
                .isZero();
    }

    @Test
    void onlyTheCodeSaysThatCorosyncIsAwaited() {
        assertThat(List.of(
                        "reason corosync is slow",
                        "reason the ring is slow\nwaits-for-corosync true",
                        "reason corosync.conf is locked\nwaits-for-corosync false"))
                .map(text -> PmxcfsHealthQuery.parse(text).replication().waitsForCorosync())
                .containsExactly(false, true, false);
    }
}
