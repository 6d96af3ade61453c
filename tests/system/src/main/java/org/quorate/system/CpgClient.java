package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A CPG client that joins one group, sends patterned messages and keeps statistics of what is delivered to it. Both
 * implementations compute the same statistics, so equal statistics mean equal message streams.
 */
public sealed interface CpgClient extends AutoCloseable permits NativeCpgClient, ControlCpgClient {

    /** A member of the group, identified by node id and process id. */
    record Member(int node, int pid) {}

    /**
     * A summary of the messages delivered so far.
     *
     * @param hash FNV-1a 64 over the node id, pid, length and bytes of every message in order, in hexadecimal
     * @param firstNanos the monotonic time of the first delivery, as in {@link System#nanoTime}
     * @param lastNanos the monotonic time of the last delivery
     */
    record DeliverySummary(long count, long bytes, String hash, long firstNanos, long lastNanos) {}

    /** The times from sending a message until it is delivered to its sender, in ns. */
    record RoundTrip(long count, long min, long p50, long p90, long p99, long max) {}

    ClusterNode node();

    void join(String group);

    void leave();

    /** Returns the members of the last configuration change, or an empty list before the first. */
    List<Member> members();

    /** Returns the member lists of all configuration changes, in order. */
    List<List<Member>> membershipHistory();

    /**
     * Starts to send messages, cycling through the sizes. The rate is in messages per second; 0 means as fast as
     * possible.
     */
    void send(long count, List<Integer> sizes, double rate);

    /** Starts to send as fast as possible for the given time. */
    void flood(long millis, int size);

    /** Returns whether the last {@link #send} or {@link #flood} has handed all messages to the node. */
    boolean sentAll();

    /** Returns how many messages the last finished {@link #send} or {@link #flood} handed to the node. */
    long sentCount();

    DeliverySummary account();

    void reset();

    RoundTrip ping(long count, int size);

    /**
     * Verifies further deliveries with a {@link DeliveryVerifier} for this size instead of hashing them, because hashing
     * would dominate a benchmark. {@link #account} fails after a delivery that does not pass the check.
     */
    void expect(int size);

    boolean isAlive();

    /** Returns the trace file, which has one line per delivery or configuration change. {@link #account} flushes it. */
    Path trace();

    default List<String> traceLines() {
        try {
            return Files.readAllLines(trace());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void close();
}
