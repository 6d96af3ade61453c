package org.quorate.ha.daemons;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.base.log.Level;
import org.quorate.ha.HaException;
import org.quorate.ha.daemons.linux.SystemHaClock;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;

@Timeout(60)
class HaDaemonTest {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final FakeDaemon crm = new FakeDaemon("crm");
    private final FakeDaemon lrm = new FakeDaemon("lrm");
    private final HaDaemon daemon =
            new HaDaemon(crm.loop(), () -> crm.exit("now"), lrm.loop(), reason -> lrm.exit(reason.name()));

    /** Needs three rounds to end. */
    private final class FakeDaemon implements HaLog {
        private final String name;
        private int roundsLeft = Integer.MAX_VALUE;
        private Runnable work = () -> {};
        private volatile boolean isIdle;

        FakeDaemon(String name) {
            this.name = name;
        }

        RoundLoop loop() {
            return new RoundLoop(
                    new RoundLoop.Daemon(
                            this::round, () -> roundsLeft == 0, () -> isIdle, () -> Long.MAX_VALUE, () -> false),
                    new SystemHaClock(),
                    this);
        }

        long round() {
            work.run();
            roundsLeft--;
            return 1;
        }

        void exit(String reason) {
            info("exit " + reason);
            roundsLeft = 3;
        }

        @Override
        public void log(Level level, String message) {
            lines.add(name + " " + message.lines().findFirst().orElseThrow());
        }

        @Override
        public void event(HaEvent event) {}

        @Override
        public void notifyFencing(String node, boolean succeeded, String text) {}
    }

    private List<String> ending() {
        return lines.stream().filter(line -> !line.endsWith("starting server")).toList();
    }

    @Test
    void theCrmIsAskedToEndOnlyAfterTheLrmHasEnded() throws InterruptedException {
        daemon.requestExit(ExitReason.REBOOT);
        daemon.requestExit(ExitReason.RESTART);

        assertThat(daemon.run(() -> true)).isEqualTo(HaDaemon.Outcome.STOPPED);
        assertThat(ending())
                .containsExactly("lrm exit REBOOT", "lrm server stopped", "crm exit now", "crm server stopped");
    }

    @Test
    void aFailedLrmRunsNoFurtherRoundAndTheCrmHandsOver() throws InterruptedException {
        lrm.work = () -> {
            throw new IllegalStateException("bug");
        };

        assertThat(daemon.run(() -> true)).isEqualTo(HaDaemon.Outcome.FAILED);
        assertThat(ending())
                .containsExactly(
                        "lrm ERROR: internal error, please report it: java.lang.IllegalStateException: bug",
                        "crm exit now",
                        "crm server stopped");
    }

    @Test
    void aFailedCrmMakesTheLrmEndAsForARestart() throws InterruptedException {
        crm.work = () -> {
            throw new HaException("no socket");
        };

        assertThat(daemon.run(() -> true)).isEqualTo(HaDaemon.Outcome.FAILED);
        assertThat(ending()).containsExactly("crm ERROR: no socket", "lrm exit RESTART", "lrm server stopped");
    }

    @Test
    void theyRetireOnlyWhenBothAreIdleAndNothingIsConfigured() throws InterruptedException {
        AtomicInteger rounds = new AtomicInteger();
        AtomicInteger questions = new AtomicInteger();
        lrm.isIdle = true;
        lrm.work = () -> crm.isIdle = rounds.incrementAndGet() > 10;

        assertThat(daemon.run(() -> questions.incrementAndGet() < 3)).isEqualTo(HaDaemon.Outcome.IDLE);
        assertThat(questions).hasValue(3);
        assertThat(rounds).hasValueGreaterThanOrEqualTo(13);
    }
}
