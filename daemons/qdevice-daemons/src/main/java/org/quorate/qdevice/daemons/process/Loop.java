package org.quorate.qdevice.daemons.process;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.base.time.TimerQueue;

/** The thread that owns a device or a server. Each thread that feeds it waits for its turn, so the queue is no longer than they are many. */
public final class Loop implements Executor {
    public final TimerQueue timers = new TimerQueue();

    private final BlockingQueue<Runnable> inputs = new LinkedBlockingQueue<>();
    private final long originNanos = System.nanoTime();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** Without waiting: for what comes rarely. */
    @Override
    public void execute(Runnable input) {
        inputs.add(input);
    }

    /** Returns when the owner has done it. What it throws ends the loop. */
    public <T> T ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        execute(() -> answer.complete(question.get()));
        return answer.join();
    }

    /** As {@link #ask}. */
    public void tell(Runnable input) {
        boolean _ = ask(() -> {
            input.run();
            return true;
        });
    }

    /** By any thread. The first status counts. */
    public void stop(int exitStatus) {
        status.complete(exitStatus);
        execute(() -> {});
    }

    /** Until it is stopped. */
    public int run() throws InterruptedException {
        while (!status.isDone()) {
            Runnable input = inputs.poll(timers.nextDeadlineNanos() - now(), TimeUnit.NANOSECONDS);
            timers.setNow(now());
            if (input != null) {
                input.run();
            }
            boolean _ = timers.expireNext();
        }
        return status.join();
    }

    private long now() {
        return System.nanoTime() - originNanos;
    }

    /** Of a time of the timers, in the machine's zone. */
    public String date(long nanos) {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(ZonedDateTime.now(ZoneId.systemDefault())
                .minusNanos(now() - nanos)
                .withNano(0));
    }
}
