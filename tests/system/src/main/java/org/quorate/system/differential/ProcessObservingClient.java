package org.quorate.system.differential;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.quorate.system.ClusterNode;
import org.quorate.system.Deadline;
import org.quorate.system.HistoryClient;
import org.quorate.system.differential.checker.ClientName;
import org.quorate.system.differential.checker.Observation;

/** A client that runs as a separate process and connects to a corosync or Quorate daemon. */
final class ProcessObservingClient extends ObservingClient {
    private static final long NOTICE_SECONDS = 10;

    private final HistoryClient process;
    private final LongSupplier nowMillis;
    private final AtomicInteger batchesBegun = new AtomicInteger();
    private final AtomicInteger batchesDone = new AtomicInteger();

    /** Opens the client as soon as the node accepts clients. */
    ProcessObservingClient(ClientName clientName, ClusterNode node, LongSupplier nowMillis) {
        super(clientName);
        this.nowMillis = nowMillis;
        process = node.openHistory(this::onLine);
    }

    private void onLine(String line) {
        if (line.startsWith("done ")) {
            batchesDone.incrementAndGet();
        } else {
            write(Observation.parse(line), nowMillis.getAsLong());
        }
    }

    @Override
    int pid() {
        return process.pid();
    }

    @Override
    void phase(int number) {
        process.sendCommand("phase " + number);
    }

    @Override
    void join() {
        process.sendCommand("join");
    }

    @Override
    void leave() {
        process.sendCommand("leave");
    }

    @Override
    void die() {
        process.close();
        write(new Observation.End(), nowMillis.getAsLong());
    }

    @Override
    void endWithNode() {
        // The client notices the exit of its node by itself, and has recorded everything by then.
        Deadline.seconds(NOTICE_SECONDS)
                .await("client " + name() + " to notice that its node has exited", () -> !process.isAlive());
        write(new Observation.End(), nowMillis.getAsLong());
    }

    @Override
    void send(MessageBatch batch) {
        if (batch.count() > 0) {
            batchesBegun.incrementAndGet();
            process.sendCommand(String.format(
                    Locale.ROOT,
                    "send %s %d %d %s",
                    batch.prefix(),
                    batch.count(),
                    batch.gapMicros(),
                    batch.sizes().stream().map(String::valueOf).collect(Collectors.joining(","))));
        }
    }

    @Override
    boolean hasSentAll() {
        return batchesDone.get() == batchesBegun.get() || hasEnded();
    }

    @Override
    void queryVotes() {
        process.sendCommand("votes");
    }

    void close() {
        process.close();
    }
}
