package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.http.Client;
import org.quorate.management.spi.HostClock;

/** A penalty lasts until the test releases it, so nothing here depends on timing. */
@Timeout(120)
class LoginQueueTest implements HostClock {
    private final Semaphore penaltiesBegun = new Semaphore(0);
    private final Semaphore penaltiesEnded = new Semaphore(0);
    private final AtomicInteger guesses = new AtomicInteger();
    private final AtomicInteger waiting = new AtomicInteger();
    private final LoginQueue queue = new LoginQueue(this);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile long nanos;

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private static Client client(int number) {
        return new Client("client " + number, Client.Kind.STRANGER);
    }

    private Future<Boolean> guess(int number) {
        AtomicBoolean hasWaited = new AtomicBoolean();
        BooleanSupplier isAbandoned = () -> {
            waiting.addAndGet(hasWaited.getAndSet(true) ? 0 : 1);
            return false;
        };
        return threads.submit(() -> queue.attempt(client(number), isAbandoned, () -> guesses.incrementAndGet() < 0));
    }

    private void awaitWaiting(int count) throws InterruptedException {
        while (waiting.get() < count) {
            Thread.sleep(5);
        }
    }

    @Test
    void simultaneousCorrectLoginsAllSucceed() throws Exception {
        Callable<Boolean> login = () -> queue.attempt(client(1), () -> false, () -> true);
        for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(64, login))) {
            assertThat(result.get()).isTrue();
        }
    }

    @Test
    void aClientGuessesOnceForEachPenalty() throws Exception {
        IntStream.range(0, 10)
                .mapToObj(_ -> guess(1))
                .forEach(guess -> assertThat(guess).isNotCancelled());
        penaltiesBegun.acquire();
        awaitWaiting(9);
        assertThat(guesses).hasValue(1);
        penaltiesEnded.release();
        penaltiesBegun.acquire();
        assertThat(guesses).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 80})
    void thoseWhoGuessDoNotDelayRoot(int guessers) throws Exception {
        for (int number = 1; number <= guessers; number++) {
            penaltiesEnded.release();
            assertThat(guess(number).get()).isFalse();
        }
        penaltiesBegun.drainPermits();
        List<Future<Boolean>> again =
                IntStream.rangeClosed(1, guessers).mapToObj(this::guess).toList();
        penaltiesBegun.acquire(LoginQueue.LANE_WIDTH);
        awaitWaiting(guessers - LoginQueue.LANE_WIDTH);

        assertThat(queue.attempt(client(0), () -> true, () -> true)).isTrue();
        assertThat(guesses).hasValue(guessers + LoginQueue.LANE_WIDTH);
        assertThat(again).noneMatch(Future::isDone);
    }

    @Test
    void newAddressesDoNotDelayAClientThatHasLoggedInEvenAfterATypo() throws Exception {
        assertThat(queue.attempt(client(0), () -> true, () -> true)).isTrue();
        penaltiesEnded.release();
        assertThat(guess(0).get()).isFalse();
        List<Future<Boolean>> flood =
                IntStream.rangeClosed(1, 80).mapToObj(this::guess).toList();
        awaitWaiting(80 - LoginQueue.LANE_WIDTH);

        assertThat(queue.attempt(client(0), () -> true, () -> true)).isTrue();
        assertThat(queue.attempt(new Client("loopback", Client.Kind.LOOPBACK), () -> true, () -> true))
                .isTrue();
        assertThat(flood).noneMatch(Future::isDone);
    }

    @Test
    void nobodyWaitsForever() throws Exception {
        Future<Boolean> first = guess(1);
        penaltiesBegun.acquire();
        assertThatThrownBy(() -> queue.attempt(client(1), () -> true, () -> true))
                .hasMessageContaining("too many logins");
        Future<Boolean> second = guess(1);
        awaitWaiting(1);
        nanos = LoginQueue.PATIENCE.toNanos() + 1;
        assertThatThrownBy(second::get).hasMessageContaining("too many logins");
        assertThat(first).isNotDone();
    }

    @Override
    public Instant instant() {
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public void pause(Duration time) throws InterruptedIOException {
        penaltiesBegun.release();
        try {
            penaltiesEnded.acquire();
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
    }
}
