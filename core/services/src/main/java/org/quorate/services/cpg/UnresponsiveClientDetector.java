package org.quorate.services.cpg;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.framework.ClientFlowControl;

/**
 * Measures how long a local pmxcfs stays silent after another member has probed it (spec 30 §3.9). The silence is
 * summed in short steps, so that time in which the client could not be heard is left out.
 */
final class UnresponsiveClientDetector {
    static final long TIMEOUT_NANOS = 1_500_000_000L;

    private static final long STEP_NANOS = 100_000_000L;

    /**
     * How much longer the timeout is while the send queue is congested. Flow control then stops a client without the
     * daemon seeing its attempts, but another client that floods the ring must not postpone an eviction forever.
     */
    private static final int CONGESTION_FACTOR = 20;

    private final Timers timers;
    private final Timer timer;
    private final ClientFlowControl flowControl;
    private final Consumer<CpgConnection> evict;
    private final List<CpgConnection> probed = new ArrayList<>();
    private boolean wasInSync;

    UnresponsiveClientDetector(Timers timers, ClientFlowControl flowControl, Consumer<CpgConnection> evict) {
        this.timers = timers;
        this.timer = timers.create("probed cpg clients", this::onStep);
        this.flowControl = flowControl;
        this.evict = evict;
    }

    /** Begins to measure the client's silence, unless an earlier probe is still unanswered. */
    void onProbe(CpgConnection client, int senderNodeId) {
        if (client.isProbed) {
            return;
        }
        client.isProbed = true;
        client.probingNodeId = senderNodeId;
        client.silentNanos = 0;
        client.measuredUntilNanos = timers.nowNanos();
        probed.add(client);
        if (!timer.isArmed()) {
            wasInSync = flowControl.isInSync();
            timer.start(STEP_NANOS);
        }
    }

    /** Ends the measurement, because the client has shown a sign of life or is leaving its group. */
    void cancel(CpgConnection client) {
        if (client.isProbed) {
            client.isProbed = false;
            probed.remove(client);
            if (probed.isEmpty()) {
                timer.cancel();
            }
        }
    }

    private void onStep() {
        for (CpgConnection client : List.copyOf(probed)) {
            client.silentNanos += countedPartOf(timers.nowNanos() - client.measuredUntilNanos);
            client.measuredUntilNanos = timers.nowNanos();
            if (client.silentNanos >= TIMEOUT_NANOS) {
                cancel(client);
                evict.accept(client);
            }
        }
        wasInSync = flowControl.isInSync();
        if (!probed.isEmpty()) {
            timer.start(STEP_NANOS);
        }
    }

    private long countedPartOf(long stepNanos) {
        // After a stall of the daemon, the answer may be waiting unread. During a synchronization, clients cannot send,
        // and a leave would overtake the client's queued messages.
        if (stepNanos > 2 * STEP_NANOS || wasInSync || flowControl.isInSync()) {
            return 0;
        }
        return flowControl.isCongested() ? stepNanos / CONGESTION_FACTOR : stepNanos;
    }
}
