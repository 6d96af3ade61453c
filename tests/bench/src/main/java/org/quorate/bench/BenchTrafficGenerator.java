package org.quorate.bench;

import java.time.Duration;
import java.util.List;
import org.quorate.system.CpgClient;
import org.quorate.system.Deadline;
import org.quorate.system.DeliveryAssertions;

/**
 * Sends messages from the first client of a group. Each client verifies their order, size and content, and must receive
 * all of them.
 */
record BenchTrafficGenerator(List<CpgClient> clients) {
    static final int PING_BYTES = 64;

    private static final Duration DRAIN_LIMIT = Duration.ofMinutes(2);
    private static final long WARM_UP_MILLIS = 3000;

    /** What arrived at the second client, and the time from the start of sending until the last delivery. */
    record Flood(long messages, long bytes, double seconds) {
        double rate() {
            return messages / seconds;
        }
    }

    /** Formats a message size for a row label. */
    static String name(int size) {
        return size % (1 << 20) == 0
                ? size / (1 << 20) + " MiB"
                : size % 1024 == 0 ? size / 1024 + " KiB" : size + " B";
    }

    /**
     * Warms up the ring. Every kind gets this, because page faults, the slow start of the window and JIT compilation
     * are not what is compared.
     */
    void warmUp(BenchOptions options) {
        long millis = options.floodMillis();
        flood(Math.clamp(WARM_UP_MILLIS, millis, 3 * millis), options.sizes().getFirst());
    }

    CpgClient.RoundTrip ping(int count) {
        prepare(PING_BYTES);
        CpgClient.RoundTrip times = clients.getFirst().ping(count, PING_BYTES);
        awaitDelivered(count);
        return times;
    }

    /** Sends as fast as possible, and waits until every client has received everything. */
    Flood flood(long millis, int size) {
        long started = startFlood(millis, size);
        Deadline.in(Duration.ofMillis(millis)).elapse();
        drain();
        CpgClient.DeliverySummary deliverySummary = clients.get(1).account();
        // All kinds of client read the monotonic clock. Measuring from the first delivery would favor a client that
        // starts reading late.
        return new Flood(
                deliverySummary.count(), deliverySummary.bytes(), (deliverySummary.lastNanos() - started) / 1e9);
    }

    /** Starts a flood, and returns the monotonic time of its start. The caller must call {@link #drain} afterwards. */
    long startFlood(long millis, int size) {
        prepare(size);
        long started = System.nanoTime();
        clients.getFirst().flood(millis, size);
        return started;
    }

    /** Returns how many messages of this flood the second client has received so far. */
    long delivered() {
        return clients.get(1).account().count();
    }

    void drain() {
        Deadline.in(DRAIN_LIMIT).await("the flood to end", clients.getFirst()::sentAll);
        awaitDelivered(clients.getFirst().sentCount());
    }

    private void prepare(int size) {
        for (CpgClient client : clients) {
            client.reset();
            client.expect(size);
        }
    }

    private void awaitDelivered(long sent) {
        DeliveryAssertions.awaitDelivered(clients, sent, DRAIN_LIMIT);
        for (CpgClient client : clients) {
            long count = client.account().count();
            if (count != sent) {
                throw new AssertionError(
                        "the client of " + client.node() + " received " + count + " of " + sent + " messages");
            }
        }
    }
}
