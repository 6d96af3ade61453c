package org.quorate.config.logging;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;

/**
 * The log destinations and levels of one subsystem (spec 50 §7.1).
 *
 * @param logfile the path, or {@code null}, in which case {@code toLogfile} has no effect
 * @param syslogFacility a keyword, for example {@code daemon}
 * @param syslogPriority the least severe level that is sent to syslog
 * @param logfilePriority the least severe level that is written to the log file <em>and to stderr</em>
 * @param debug {@link Level#DEBUG} or {@link Level#TRACE}, which lowers both priorities to that level; {@code null} for
 *     off
 */
public record LogSettings(
        boolean toStderr,
        boolean toSyslog,
        boolean toLogfile,
        @Nullable String logfile,
        String syslogFacility,
        Level syslogPriority,
        Level logfilePriority,
        @Nullable Level debug) {
    public static final LogSettings DEFAULT =
            new LogSettings(true, true, false, null, "daemon", Level.INFO, Level.INFO, null);

    /** Returns the least severe level that is written to stderr and to the log file. */
    public Level fileThreshold() {
        return lower(logfilePriority);
    }

    /** Returns the least severe level that is sent to syslog. */
    public Level syslogThreshold() {
        return lower(syslogPriority);
    }

    private Level lower(Level priority) {
        return debug != null && debug.compareTo(priority) > 0 ? debug : priority;
    }
}
