package org.quorate.ha.daemons.log;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.base.log.Level;
import org.quorate.posix.local.Syslog;

/**
 * Writes lines with their priorities, as systemd's journal reads them from a service. It has its own thread, because a
 * journal that hangs must not keep a daemon from updating its watchdog. Any thread may call it.
 */
public final class JournalWriter implements AutoCloseable {
    private static final int CAPACITY = 4096;
    private static final Duration CLOSE_TIME = Duration.ofSeconds(2);

    private record Line(Level level, String text) {}

    private final BlockingQueue<Line> lines = new ArrayBlockingQueue<>(CAPACITY);
    private final AtomicLong dropped = new AtomicLong();
    private final Thread writer;

    /**
     * Starts the writer.
     *
     * @param afterLine is called on the writer's thread with the level of each line that has been written
     */
    public JournalWriter(PrintStream out, Consumer<Level> afterLine) {
        writer = Thread.ofPlatform().daemon().name("log").start(() -> copy(out, afterLine));
    }

    /** Queues a line without waiting. If 4096 lines are queued, it is dropped and counted. */
    public void log(Level level, String text) {
        if (!lines.offer(new Line(level, text))) {
            dropped.incrementAndGet();
        }
    }

    private void copy(PrintStream out, Consumer<Level> afterLine) {
        try {
            while (true) {
                Line line = lines.take();
                print(out, line);
                afterLine.accept(line.level);
            }
        } catch (InterruptedException closing) {
            lines.forEach(line -> print(out, line));
        }
    }

    private void print(PrintStream out, Line line) {
        long lost = dropped.getAndSet(0);
        if (lost > 0) {
            print(out, new Line(Level.WARNING, lost + " lines were dropped, because the journal did not accept them"));
        }
        int priority = Syslog.severity(line.level);
        line.text.lines().forEach(part -> out.println("<" + priority + ">" + part));
        out.flush();
    }

    /** Writes the queued lines, and waits for at most 2 s. */
    @Override
    public void close() {
        writer.interrupt();
        try {
            writer.join(CLOSE_TIME);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
