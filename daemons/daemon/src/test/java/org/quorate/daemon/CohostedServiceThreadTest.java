package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.host.ProcStat;
import org.quorate.posix.process.CpuScheduling;

final class CohostedServiceThreadTest {
    private static final int NICE = 7;

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());

    /** The same holds for the threads that it starts. */
    @Test
    void doesNotInheritWhatPriorityTheRingTakes() throws Exception {
        List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch looked = new CountDownLatch(1);
        Thread ring = Thread.ofPlatform().start(() -> {
            int before = niceOfThisThread();
            try (CohostedServiceThread beside = new CohostedServiceThread(
                    _ -> Thread.ofPlatform()
                            .start(() -> {
                                seen.add(niceOfThisThread() - before);
                                looked.countDown();
                            })
                            .join(),
                    Log.NONE)) {
                CpuScheduling.nice(before + NICE);
                seen.add(niceOfThisThread() - before);
                beside.begin();
                assertThat(looked.await(10, TimeUnit.SECONDS)).isTrue();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        ring.join();

        assertThat(seen).containsExactly(NICE, 0);
    }

    private static int niceOfThisThread() {
        return ProcStat.readIfVisible(Path.of("/proc/thread-self"))
                .orElseThrow()
                .nice();
    }

    @Test
    void theEndWaitsForIt() throws Exception {
        CountDownLatch lives = new CountDownLatch(1);
        CohostedServiceThread thread = new CohostedServiceThread(
                ringEnded -> {
                    lives.countDown();
                    ringEnded.await();
                    events.add("ends");
                },
                Log.NONE);
        thread.begin();
        assertThat(lives.await(10, TimeUnit.SECONDS)).isTrue();
        thread.close();
        events.add("closed");
        thread.close();

        assertThat(events).containsExactly("ends", "closed");
    }

    @Test
    void theEndDoesNotWaitForEver() throws Exception {
        CountDownLatch lives = new CountDownLatch(1);
        CohostedServiceThread thread = new CohostedServiceThread(
                _ -> {
                    lives.countDown();
                    new CountDownLatch(1).await();
                },
                lines(),
                Duration.ofMillis(50));
        thread.begin();
        assertThat(lives.await(10, TimeUnit.SECONDS)).isTrue();
        thread.close();
        thread.close();

        assertThat(events).containsExactly("CRIT [0]");
    }

    @Test
    void neverLivesIfTheRingDoesNot() {
        new CohostedServiceThread(_ -> events.add("lives"), Log.NONE).close();

        assertThat(events).isEmpty();
    }

    @Test
    void anErrorOfItIsSaidAndEndsNothingElse() throws Exception {
        CountDownLatch lives = new CountDownLatch(1);
        CohostedServiceThread thread = new CohostedServiceThread(
                _ -> {
                    lives.countDown();
                    throw new IllegalStateException("a bug");
                },
                lines());
        thread.begin();
        assertThat(lives.await(10, TimeUnit.SECONDS)).isTrue();
        thread.close();

        assertThat(events).containsExactly("CRIT [java.lang.IllegalStateException: a bug]");
    }

    /** Returns a log that collects the arguments of its lines. */
    private Log lines() {
        return new Log() {
            @Override
            public boolean isEnabled(LogSubsystem subsystem, Level level) {
                return true;
            }

            @Override
            public void log(LogSubsystem subsystem, Level level, String template, Object... arguments) {
                events.add(level + " " + List.of(arguments));
            }
        };
    }
}
