package org.quorate.engine;

import java.util.function.BooleanSupplier;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Delivers the messages that a node sends to itself. They are handled as part of the input that caused them, because
 * they stop soon: a single-node ring holds its token after a few dozen idle rotations. If they do not stop, the node
 * must still serve its clients and timers, so delivery pauses after a fixed number of messages.
 */
final class LoopbackMessagePump {
    /** The limit for one input. It is more than a single-node ring needs to form, synchronize and send a full queue. */
    static final int MOST_PER_INPUT = 1024;

    /**
     * The length of a pause. It is several times what {@link #MOST_PER_INPUT} messages take, so that most CPU time is
     * left for other work.
     */
    static final long PAUSE_NANOS = 20_000_000;

    /**
     * The number of consecutive pauses, one second in total, after which a warning is logged. A load spike does not
     * last that long.
     */
    private static final int WARN_AFTER_PAUSES = 50;

    private final BooleanSupplier handleNext;
    private final Log log;
    private final Timer pause;
    private int pauses;

    /**
     * Creates the dispatcher.
     *
     * @param handleNext handles the oldest message, if there is one, and returns whether there was one
     */
    LoopbackMessagePump(Timers timers, Log log, BooleanSupplier handleNext) {
        this.handleNext = handleNext;
        this.log = log;
        pause = timers.create("own messages", () -> {});
    }

    /** Delivers the pending messages. It is called at the end of each input. */
    void handle() {
        if (pause.isArmed()) {
            return;
        }
        for (int i = 0; i < MOST_PER_INPUT; i++) {
            if (!handleNext.getAsBoolean()) {
                pauses = 0;
                return;
            }
        }
        pauses++;
        pause.start(PAUSE_NANOS);
        if (pauses == WARN_AFTER_PAUSES) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.WARNING,
                    "This node has sent itself %d messages without a pause, so its ring appears to be stuck in a loop. "
                            + "Please report this as a bug and include this log",
                    WARN_AFTER_PAUSES * MOST_PER_INPUT);
        }
    }

    /** Returns how many consecutive inputs have reached the limit. It is 0 in a healthy node. */
    int pauses() {
        return pauses;
    }
}
