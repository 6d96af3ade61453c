package org.quorate.engine;

import java.util.function.BooleanSupplier;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.Subsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Lets a node hear what it says to itself. That is a part of the input that made it speak, for it ends soon: a ring of one holds its
 * token after some dozen rounds without news. Should it not end, this node must go on serving its clients and its timers all the
 * same: after so many messages they have their turn, and time passes before the next ones.
 */
final class OwnMessages {
    /** More than a ring of one needs to form, to synchronise and to send a full queue. */
    static final int MOST_PER_INPUT = 1024;

    /** Several times what {@link #MOST_PER_INPUT} take, so that most of the processor is left to others. */
    static final long PAUSE_NANOS = 20_000_000;

    /** So many pauses in a row, a second, are no busy moment any more. */
    private static final int TOLD_AFTER = 50;

    private final BooleanSupplier handleNext;
    private final Log log;
    private final Timer pause;
    private int pauses;

    /** @param handleNext handles the oldest message, if there is one, and says whether there was */
    OwnMessages(Timers timers, Log log, BooleanSupplier handleNext) {
        this.handleNext = handleNext;
        this.log = log;
        pause = timers.create("own messages", () -> {});
    }

    /** At the end of each input. */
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
        if (pauses == TOLD_AFTER) {
            log.log(
                    Subsystem.MAIN,
                    Level.WARNING,
                    "This node has sent itself %d messages without a pause, so its ring does not come to rest. Please report it"
                            + " with this log",
                    TOLD_AFTER * MOST_PER_INPUT);
        }
    }

    /** How often in a row they were too many for one input; 0 in a sound node. */
    int pauses() {
        return pauses;
    }
}
