package org.quorate.engine;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.ServiceEngines;
import org.quorate.totem.Totem;

/**
 * Performs the clean shutdown (spec 30 §1.10). It unloads the services one at a time and lets the ring run in between,
 * so that their last messages are sent. The node leaves once they have been sent, or once the ring has stalled.
 */
final class GracefulShutdown {
    private static final long STEP_NANOS = 1_000_000;

    /**
     * The longest time for which queued messages may delay the leave. The node does not wait for a ring that is being
     * re-formed.
     */
    private static final long DRAIN_NANOS = 1_000_000_000;

    /**
     * The number of token visits that send the services' last messages. The second visit shows that the first one
     * completed a rotation.
     */
    private static final int TOKENS_TO_DRAIN = 2;

    private final Timers clock;
    private final Totem totem;
    private final IntConsumer leave;
    private final Timer step;
    private @Nullable ServiceEngines services;
    private boolean begun;
    private int status;
    private long drainEndNanos = -1;
    private int tokensSinceUnloaded;

    /**
     * Creates the shutdown sequence.
     *
     * @param leave is called once, with the exit status, when it is time to leave the ring
     */
    GracefulShutdown(Timers timers, Totem totem, IntConsumer leave) {
        this.clock = timers;
        this.totem = totem;
        this.leave = leave;
        this.step = timers.create("unload services", this::step);
    }

    void connect(ServiceEngines allServices) {
        services = allServices;
    }

    boolean hasBegun() {
        return begun;
    }

    /** Starts the shutdown. Only the first call has an effect. */
    void begin(int exitStatus) {
        if (!begun) {
            begun = true;
            status = exitStatus;
            step.start(0);
        }
    }

    /** Counts a token visit, during which queued messages were sent. */
    void onTokenSent() {
        tokensSinceUnloaded++;
    }

    private void step() {
        if (services != null && services.stopNext()) {
            step.start(STEP_NANOS);
            return;
        }
        if (drainEndNanos < 0) {
            drainEndNanos = clock.nowNanos() + DRAIN_NANOS;
            tokensSinceUnloaded = 0;
            totem.requestToken();
        }
        if (tokensSinceUnloaded < TOKENS_TO_DRAIN && clock.nowNanos() < drainEndNanos) {
            step.start(STEP_NANOS);
            return;
        }
        leave.accept(status);
    }
}
