package org.quorate.daemon.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.logging.LoggingConfiguration;
import org.quorate.host.DiskStallDetector;
import org.quorate.posix.local.Syslog;
import org.quorate.runtime.NodeLog;

/**
 * Writes log lines to stderr, files, syslog and the event history, without ever blocking the caller. One thread serves
 * stderr and syslog, and another the disk, so that a disk that hangs can still be reported. Lines are dropped while a
 * thread's queue is full, and their number is logged as soon as there is space again.
 */
public final class LogSinks implements NodeLog, AutoCloseable {
    /** The name of the thread for stderr and syslog. */
    public static final String THREAD = "log writer";

    /** The name of the thread for the log files and the event history. */
    public static final String FILE_THREAD = "log files";

    private final LogLineFormatter format;

    /** Each thread has a formatter, because that caches a timestamp. */
    private final LogLineFormatter fileFormat;

    private final OutputStream stderr;
    private final @Nullable Syslog syslog;
    private final StringBuilder stderrText = new StringBuilder();
    private final LogFiles files;
    private final LogQueue streamQueue;
    private final LogQueue fileQueue;
    private volatile LogRoutes routes = new LogRoutes(LoggingConfiguration.DEFAULT);
    private volatile boolean keepsHistory;

    /**
     * Starts the writer threads.
     *
     * @param pid the process id that the log file shows
     * @param stderr the stream for stderr, which is written unbuffered
     * @param syslog the connection to syslog, or {@code null} if there is none
     */
    public LogSinks(ZoneId zone, long pid, String hostName, OutputStream stderr, @Nullable Syslog syslog) {
        this.format = new LogLineFormatter(zone, pid, hostName);
        this.fileFormat = new LogLineFormatter(zone, pid, hostName);
        this.stderr = stderr;
        this.syslog = syslog;
        this.streamQueue = new LogQueue(
                THREAD, text -> toStreams(routes, System.currentTimeMillis(), warning(text)), this::flushStderr);
        this.files = new LogFiles(text -> streamQueue.offer(() -> toStderr(text)), text -> log(warning(text)));
        this.fileQueue = new LogQueue(FILE_THREAD, this::onFileLoss, files::flush);
    }

    /** Uses this configuration for all later lines. */
    @Override
    public void apply(LoggingConfiguration configuration) {
        routes = new LogRoutes(configuration);
        reopen();
    }

    /** Closes and reopens the log files, after the lines that are already queued (spec 30 §6.6). */
    @Override
    public void reopen() {
        fileQueue.offer(files::close);
    }

    /** Starts writing significant lines to the node's event history as well, and timing all writes to files. */
    public void keepHistory(Path stateDirectory, DiskStallDetector disks) {
        keepsHistory = true;
        fileQueue.offer(() -> files.keepHistory(stateDirectory, disks));
    }

    /** Writes a line only to the event history. */
    public void remember(EventData data, String text) {
        remember(data, () -> text);
    }

    @Override
    public void remember(EventData data, Supplier<String> text) {
        long wallMillis = System.currentTimeMillis();
        fileQueue.offer(() -> files.toHistory(
                wallMillis, new LogEvent(0, LogSubsystem.MAIN, Level.NOTICE, text.get(), List.of(), data)));
    }

    /**
     * Sends a message only to syslog and without a subsystem. It is for errors that occur before the logging section
     * has been read.
     */
    public void plainToSyslog(Level level, String text) {
        streamQueue.offer(() -> toSyslog(SyslogFacility.DAEMON, level, System.currentTimeMillis(), text));
    }

    @Override
    public boolean isEnabled(LogSubsystem subsystem, Level level) {
        return routes.isShown(subsystem, level) || isForHistory(subsystem, level);
    }

    private boolean isForHistory(LogSubsystem subsystem, Level level) {
        return keepsHistory && EventHistoryFile.mayWant(subsystem, level);
    }

    /** Queues a line. */
    @Override
    public void log(LogEvent event) {
        LogRoutes to = routes;
        long wallMillis = System.currentTimeMillis();
        streamQueue.offer(() -> toStreams(to, wallMillis, event));
        if (to.file(event.subsystem(), event.level()) != null || isForHistory(event.subsystem(), event.level())) {
            fileQueue.offer(() -> toFiles(to, wallMillis, event));
        }
    }

    /** Writes the queued lines, waiting at most 3 s for each writer, and stops the writers. */
    @Override
    public void close() {
        fileQueue.offer(files::close);
        fileQueue.close();
        streamQueue.close();
    }

    private static LogEvent warning(String text) {
        return new LogEvent(0, LogSubsystem.MAIN, Level.WARNING, text, List.of());
    }

    private void onFileLoss(String text) {
        // A request to reopen the files may have been dropped too.
        files.close();
        toFiles(routes, System.currentTimeMillis(), warning(text));
    }

    private void toFiles(LogRoutes to, long wallMillis, LogEvent event) {
        String path = to.file(event.subsystem(), event.level());
        if (path != null) {
            files.append(path, fileFormat.forFile(to.timestamp(), wallMillis, event));
        }
        files.toHistory(wallMillis, event);
    }

    private void toStreams(LogRoutes to, long wallMillis, LogEvent event) {
        if (to.isOnStderr(event.subsystem(), event.level())) {
            toStderr(format.forStderr(to.timestamp(), wallMillis, event));
        }
        if (to.isInSyslog(event.subsystem(), event.level())) {
            toSyslog(to.facility(), event.level(), wallMillis, LogLineFormatter.forSyslog(to.timestamp(), event));
        }
    }

    private void toStderr(String line) {
        stderrText.append(line).append('\n');
    }

    private void toSyslog(int facility, Level level, long wallMillis, String text) {
        if (syslog != null) {
            syslog.send(facility, level, format.localTime(wallMillis), text);
        }
    }

    private void flushStderr() {
        if (stderrText.isEmpty()) {
            return;
        }
        try {
            stderr.write(stderrText.toString().getBytes(StandardCharsets.UTF_8));
            stderr.flush();
        } catch (IOException e) {
            // A closed terminal must not stop the node. The other destinations still get the line.
        }
        stderrText.setLength(0);
    }
}
