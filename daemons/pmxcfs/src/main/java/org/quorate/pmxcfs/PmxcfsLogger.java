package org.quorate.pmxcfs;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.status.LogTextEscaper;
import org.quorate.host.BackgroundEventLog;
import org.quorate.host.EventLogFile;
import org.quorate.host.ServiceProblemFile;
import org.quorate.pmxcfs.files.DebugSwitch;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.Syslog;

/**
 * Writes log lines to the system log and, until the process goes to the background, to standard error (spec 60 §1.6).
 * Any thread may log.
 */
final class PmxcfsLogger implements LogSink, DebugSwitch {
    private static final String IDENT = "pmxcfs";
    private static final int LONGEST = 8191;

    private final @Nullable Syslog syslog;
    private final PrintStream errors;
    private final ServiceProblemFile problems = ServiceProblemFile.ofUnit("pve-cluster");
    private volatile @Nullable BackgroundEventLog events;
    private volatile boolean debug;
    private volatile boolean toStandardError = true;

    PmxcfsLogger(boolean debug, PrintStream errors) {
        this.debug = debug;
        this.errors = errors;
        this.syslog = open();
    }

    private static @Nullable Syslog open() {
        try {
            return new Syslog(IDENT);
        } catch (PosixException none) {
            // A machine without a system log still has standard error.
            return null;
        }
    }

    /** Stops logging to standard error, because the process goes to the background. */
    void endStandardError() {
        toStandardError = false;
    }

    /** Records events and warnings in the event log of this directory from now on. The caller closes the result before it exits. */
    BackgroundEventLog openEventLog(Path stateDirectory) {
        BackgroundEventLog opened = new BackgroundEventLog(stateDirectory.resolve(EventLogFile.NAME), problem -> {
            // A first start can fail before it has created the directory, and reports that itself.
            if (Files.isDirectory(stateDirectory)) {
                print(Domain.MAIN, Level.WARNING, problem);
            }
        });
        events = opened;
        return opened;
    }

    @Override
    public void log(Domain domain, Level level, String text) {
        log(EventData.MESSAGE, domain, level, text);
    }

    @Override
    public void log(EventData data, Domain domain, Level level, String text) {
        if (data.code() != EventCode.MESSAGE || level.isShownAt(Level.WARNING)) {
            record(data, level, text);
        }
        print(domain, level, text);
    }

    @Override
    public void remember(EventData data, String text) {
        record(data, Level.NOTICE, text);
    }

    /** Logs the exception that ended a thread. The JVM prints it only to standard error, which the unit discards. */
    void threadFailed(Thread thread, Throwable failure) {
        log(
                Domain.MAIN,
                Level.CRIT,
                "internal error in the thread '%s', please report it and restart pve-cluster: %s"
                        .formatted(thread.getName(), failure));
        if (toStandardError) {
            failure.printStackTrace(errors);
        }
    }

    private void record(EventData data, Level level, String text) {
        BackgroundEventLog opened = events;
        if (opened != null) {
            opened.record(data, level, text);
        }
    }

    private void print(Domain domain, Level level, String text) {
        if (!level.isShownAt(debug ? Level.DEBUG : Level.INFO)) {
            return;
        }
        String line = "[%s] %s: %s"
                .formatted(
                        domain.word(),
                        level.word(),
                        LogTextEscaper.escaped(SurrogateEscape.encode(text), false, LONGEST));
        if (syslog != null) {
            synchronized (syslog) {
                syslog.send(Syslog.DAEMON, level, LocalDateTime.now(ZoneId.systemDefault()), line);
            }
        }
        // This comes last and outside the lock, because it may be a file on a disk that hangs.
        if (toStandardError) {
            errors.println(line);
        }
    }

    @Override
    public void problemBegan(String code, String text) {
        problems.publish(code, text);
    }

    @Override
    public void problemEnded(String code) {
        problems.clear(code);
    }

    /** Returns the file in which the doctor finds this process's problem. */
    ServiceProblemFile problems() {
        return problems;
    }

    @Override
    public boolean isOn() {
        return debug;
    }

    @Override
    public void set(boolean on) {
        if (on != debug) {
            debug = true;
            log(Domain.MAIN, Level.NOTICE, on ? "enable debug mode" : "disable debug mode");
            debug = on;
        }
    }
}
