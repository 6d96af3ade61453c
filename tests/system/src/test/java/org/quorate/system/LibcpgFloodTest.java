package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests libcpg clients that send faster than they, or other clients, read. */
class LibcpgFloodTest extends InteropTest {
    private static final int MEBIBYTE = 1 << 20;
    /** A daemon queues at most 128 MiB for its clients, and its heap is at most 256 MiB. */
    private static final int RESIDENT_LIMIT_MEBIBYTES = 400;

    /** Sends from the first client as fast as possible. Every client must receive the same messages. */
    private static void flood(List<CpgClient> clients, long count, int size) {
        clients.forEach(CpgClient::reset);
        CpgClient sender = clients.getFirst();
        sender.send(count, List.of(size), 0);
        Deadline.in(Duration.ofMinutes(2)).await("the flood to end", sender::sentAll);
        DeliveryAssertions.awaitDelivered(clients, count, Duration.ofMinutes(1));
        DeliveryAssertions.assertEqual(clients);
        assertThat(sender.account().bytes()).isEqualTo(count * size);
    }

    @Test
    void senderIsHeldBackUntilItReadsAndEveryMessageArrives() {
        try (Cluster cluster = Cluster.of("libcpg-flood", RingSettings.steady(), QUORATE, QUORATE, QUORATE)) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroupByLibcpg("flood", 1, 2, 3);
            // The sizes cover fragments that are each acknowledged, the largest unfragmented messages without a reply,
            // many small ones, and more fragments.
            flood(clients, 100, MEBIBYTE);
            flood(clients, 100, MEBIBYTE - 1024);
            flood(clients, 20_000, 200);
            flood(clients, 10, 6 * MEBIBYTE);
            assertThat(cluster.node(1).residentMebibytes()).isLessThan(RESIDENT_LIMIT_MEBIBYTES);
        }
    }

    /** Without backpressure on the ring, the slow client would be 128 MiB behind after one or two seconds. */
    @Test
    void whoReadsAsFastAsItCanStaysHoweverFastTheOthersSend() {
        try (Cluster cluster = Cluster.of("libcpg-slow", RingSettings.steady(), QUORATE, QUORATE, REAL)) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroupByLibcpg("flood", 1, 2, 3);
            NativeCpgClient slow = (NativeCpgClient) clients.get(1);
            slow.work(2000);
            clients.forEach(client -> client.flood(4000, 50_000));
            Deadline.seconds(30)
                    .await("the flood to end", () -> clients.stream().allMatch(CpgClient::sentAll));
            long count = clients.stream().mapToLong(CpgClient::sentCount).sum();
            DeliveryAssertions.awaitDelivered(clients, count, Duration.ofMinutes(1));
            DeliveryAssertions.assertEqual(clients);
            assertThat(clients).allSatisfy(client -> {
                assertThat(client.members()).hasSize(3);
                assertThat(client.sentCount()).isPositive();
            });
            note("a client that needs 2 ms for each message among three that send flat out: " + count
                    + " messages, sent by each: "
                    + clients.stream().map(CpgClient::sentCount).toList());
            assertThat(cluster.node(2).residentMebibytes()).isLessThan(RESIDENT_LIMIT_MEBIBYTES);
        }
    }

    @Test
    void memberThatStopsToReadIsCutOffInBoundedMemoryAndTheOthersGoOn() {
        try (Cluster cluster = Cluster.of("libcpg-stopped", RingSettings.steady(), QUORATE, QUORATE)) {
            cluster.form();
            List<CpgClient> clients = cluster.joinGroupByLibcpg("flood", 1, 2);
            CpgClient sender = clients.getFirst();
            NativeCpgClient stopped = (NativeCpgClient) clients.get(1);
            stopped.pause();
            // These messages are not fragmented, because the membership change would interrupt a fragmented one.
            sender.send(300, List.of(MEBIBYTE - 1024), 0);
            Deadline.seconds(60).await("all to be sent", sender::sentAll);
            DeliveryAssertions.awaitDelivered(List.of(sender), 300, Duration.ofMinutes(1));
            assertThat(cluster.node(2).residentMebibytes()).isLessThan(RESIDENT_LIMIT_MEBIBYTES);
            Deadline.seconds(20)
                    .await(
                            "the stopped client to be cut off",
                            () -> sender.members().size() == 1,
                            () -> cluster.node(2).log().toString());
            cluster.node(2).log().awaitLine("Disconnecting client of cpg");
            // The speed of the machine decides whether the memory limit or the time limit is reached first.
            assertThat(cluster.node(2).log().linesWith("Disconnecting client of cpg"))
                    .singleElement()
                    .asString()
                    .containsAnyOf("events it has not read", "it has read none of its events");
            stopped.resume();
            Deadline.seconds(20).await("it to notice", () -> !stopped.isAlive());
            assertThat(IntStream.of(1, 2).allMatch(id -> cluster.node(id).isRunning()))
                    .isTrue();
        }
    }
}
