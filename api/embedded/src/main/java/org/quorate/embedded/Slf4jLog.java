package org.quorate.embedded;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.logging.LoggingConfiguration;
import org.quorate.runtime.NodeLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the log of an embedded node to the application's SLF4J loggers, such as {@code org.quorate.node.totem}.
 * Their levels apply instead of the {@code logging} section of corosync.conf. A separate thread writes the lines,
 * because the node's thread must not wait for an appender.
 */
final class Slf4jLog implements NodeLog, AutoCloseable {
    private static final int QUEUE_LINES = 8192;
    private static final LogEvent END = new LogEvent(0, LogSubsystem.MAIN, Level.TRACE, "", List.of());
    private static final long CLOSE_WAIT_MS = 3000;

    private final Map<LogSubsystem, Logger> loggers = new EnumMap<>(LogSubsystem.class);
    private final BlockingQueue<LogEvent> queue = new ArrayBlockingQueue<>(QUEUE_LINES);
    private final AtomicLong dropped = new AtomicLong();
    private final Thread writer;

    Slf4jLog() {
        for (LogSubsystem subsystem : LogSubsystem.values()) {
            loggers.put(
                    subsystem,
                    LoggerFactory.getLogger(
                            "org.quorate.node." + subsystem.name().toLowerCase(Locale.ROOT)));
        }
        writer = Thread.ofPlatform().daemon().name("quorate-log").start(this::write);
    }

    private Logger logger(LogSubsystem subsystem) {
        Logger logger = loggers.get(subsystem);
        if (logger == null) {
            throw new IllegalStateException("no logger for " + subsystem);
        }
        return logger;
    }

    private static org.slf4j.event.Level level(Level level) {
        return switch (level) {
            case EMERG, ALERT, CRIT, ERROR -> org.slf4j.event.Level.ERROR;
            case WARNING -> org.slf4j.event.Level.WARN;
            case NOTICE, INFO -> org.slf4j.event.Level.INFO;
            case DEBUG -> org.slf4j.event.Level.DEBUG;
            case TRACE -> org.slf4j.event.Level.TRACE;
        };
    }

    @Override
    public boolean isEnabled(LogSubsystem subsystem, Level level) {
        return logger(subsystem).isEnabledForLevel(level(level));
    }

    @Override
    public void log(LogEvent event) {
        if (!queue.offer(event)) {
            dropped.incrementAndGet();
        }
    }

    @Override
    public void apply(LoggingConfiguration configuration) {
        // The application configures its own logging.
    }

    @Override
    public void reopen() {
        // The application manages its own log files.
    }

    @SuppressWarnings("ReferenceEquality") // END is a sentinel that is compared by identity.
    private void write() {
        long reported = 0;
        while (true) {
            LogEvent event;
            try {
                event = queue.take();
            } catch (InterruptedException e) {
                return;
            }
            if (event == END) {
                return;
            }
            long lost = dropped.get();
            if (lost != reported) {
                logger(LogSubsystem.MAIN)
                        .warn(
                                "{} log lines were dropped because logging is too slow or an appender failed",
                                lost - reported);
                reported = lost;
            }
            write(event);
        }
    }

    private void write(LogEvent event) {
        try {
            logger(event.subsystem()).atLevel(level(event.level())).log(event.text());
        } catch (RuntimeException e) {
            dropped.incrementAndGet(); // An appender's failure must not affect the node; the count is logged.
        }
    }

    /** Writes the queued lines, waiting up to 3 s for the writer thread. */
    @Override
    public void close() {
        try {
            if (queue.offer(END, CLOSE_WAIT_MS, TimeUnit.MILLISECONDS)) {
                writer.join(CLOSE_WAIT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
