package org.quorate.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.TimerQueue;

class LoopbackMessagePumpTest {
    private final TimerQueue timers = new TimerQueue();
    private final List<String> lines = new ArrayList<>();
    private long waiting;
    private long handled;

    private final Log log = new Log() {
        @Override
        public boolean isEnabled(LogSubsystem subsystem, Level level) {
            return true;
        }

        @Override
        public void log(LogSubsystem subsystem, Level level, String template, Object... arguments) {
            lines.add(new LogEvent(0, subsystem, level, template, List.of(arguments)).text());
        }
    };

    private final LoopbackMessagePump messages = new LoopbackMessagePump(timers, log, () -> {
        if (waiting == 0) {
            return false;
        }
        waiting--;
        handled++;
        return true;
    });

    /** Simulates an input, at which all due timers expire. */
    private void input(long nanos) {
        timers.setNow(nanos);
        messages.handle();
        while (timers.expireNext()) {
            messages.handle();
        }
    }

    @Test
    void theyArePartOfTheInput() {
        waiting = 500;
        input(1);
        assertThat(handled).isEqualTo(500);
        assertThat(timers.nextDeadlineNanos()).isEqualTo(TimerQueue.NEVER);
        assertThat(messages.pauses()).isZero();
    }

    /** However many messages there are, no input runs forever, and none makes the next one due immediately. */
    @Test
    void withoutEndTheyLeaveTimeToOthers() {
        waiting = Long.MAX_VALUE;
        long now = 1;
        for (int round = 1; round <= 100; round++) {
            input(now);
            assertThat(handled).isEqualTo((long) round * LoopbackMessagePump.MOST_PER_INPUT);
            assertThat(timers.nextDeadlineNanos()).isEqualTo(now + LoopbackMessagePump.PAUSE_NANOS);
            // An unrelated input arrives during the pause.
            input(now + 1);
            assertThat(handled).isEqualTo((long) round * LoopbackMessagePump.MOST_PER_INPUT);
            assertThat(messages.pauses()).isEqualTo(round);
            now = timers.nextDeadlineNanos();
        }
        assertThat(lines)
                .containsExactly(
                        "This node has sent itself 51200 messages without a pause, so its ring appears to be stuck in a loop."
                                + " Please report this as a bug and include this log");

        waiting = 3;
        input(now);
        assertThat(messages.pauses()).isZero();
        assertThat(timers.nextDeadlineNanos()).isEqualTo(TimerQueue.NEVER);
    }
}
