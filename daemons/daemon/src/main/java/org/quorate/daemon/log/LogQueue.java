package org.quorate.daemon.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A thread that writes to a log destination, and its bounded queue. Tasks are dropped while the queue is full. */
final class LogQueue {
    /** The capacity of the queue: a few seconds of the worst log storm on a slow disk. */
    private static final int CAPACITY = 8192;

    private static final int BATCH = 256;
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(3);

    /** It has no lock, which a writer of low priority could hold when the node's thread needs it. */
    private final BlockingQueue<Runnable> tasks = new LinkedTransferQueue<>();

    private final Semaphore room = new Semaphore(CAPACITY);
    private final AtomicLong dropped = new AtomicLong();
    private final Thread thread;
    private boolean hasEnded;

    /**
     * Starts the thread, which also runs the two callbacks.
     *
     * @param onLoss writes a line about dropped tasks
     * @param flush ends a batch of tasks
     */
    LogQueue(String name, Consumer<String> onLoss, Runnable flush) {
        thread = Thread.ofPlatform().name(name).daemon().start(() -> run(onLoss, flush));
    }

    void offer(Runnable task) {
        if (room.tryAcquire()) {
            tasks.add(task);
        } else {
            dropped.incrementAndGet();
        }
    }

    long dropped() {
        return dropped.get();
    }

    /** Runs the queued tasks, waiting at most 3 s, and stops the thread. */
    void close() {
        tasks.add(() -> hasEnded = true);
        try {
            boolean _ = thread.join(CLOSE_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Consumer<String> onLoss, Runnable flush) {
        List<Runnable> batch = new ArrayList<>(BATCH);
        long reported = 0;
        while (!hasEnded) {
            try {
                batch.add(tasks.take());
            } catch (InterruptedException e) {
                return;
            }
            tasks.drainTo(batch, BATCH - 1);
            room.release(batch.size());
            batch.forEach(Runnable::run);
            batch.clear();
            long lost = dropped.get() - reported;
            if (lost > 0) {
                reported += lost;
                onLoss.accept(lost + " log lines were dropped because the log could not be written fast enough");
            }
            flush.run();
        }
    }
}
