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

/**
 * The event loop whose thread owns a QDevice or a qnetd. Each thread that submits work waits for it to be done, so the
 * queue is never longer than the number of those threads.
 */
public final class QdeviceEventLoop implements Executor {
    public final TimerQueue timers = new TimerQueue();

    private final BlockingQueue<Runnable> inputs = new LinkedBlockingQueue<>();
    private final long originNanos = System.nanoTime();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** Submits a task without waiting. It is meant for rare events. */
    @Override
    public void execute(Runnable input) {
        inputs.add(input);
    }

    /** Runs a task on the loop's thread and waits for its result. If the task throws, the loop exits. */
    public <T> T ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        execute(() -> answer.complete(question.get()));
        return answer.join();
    }

    /** Runs a task without a result like {@link #ask}. */
    public void runAndWait(Runnable input) {
        boolean _ = ask(() -> {
            input.run();
            return true;
        });
    }

    /** Stops the loop. Any thread may call this, and the first exit status wins. */
    public void stop(int exitStatus) {
        status.complete(exitStatus);
        execute(() -> {});
    }

    /** Runs the loop until it is stopped, and returns the exit status. */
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

    /** Formats a time of the timers' clock in the machine's time zone. */
    public String date(long nanos) {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(ZonedDateTime.now(ZoneId.systemDefault())
                .minusNanos(now() - nanos)
                .withNano(0));
    }
}
