package org.quorate.daemon.log;

import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.logging.LogSettings;
import org.quorate.config.logging.LoggingConfiguration;

/**
 * Decides which destinations receive a log line. {@code fileline} and {@code function_name} have no effect, because log
 * events carry no source location.
 */
@SuppressWarnings("EnumOrdinal") // The ordinals only index a table in memory.
final class LogRoutes {
    private final LoggingConfiguration.Timestamp timestamp;
    private final int facility;
    private final Map<LogSubsystem, LogSettings> settings = new EnumMap<>(LogSubsystem.class);
    /** The answers of {@link #isShown}, which Totem asks several times for each message. */
    private final boolean[][] shown = new boolean[LogSubsystem.values().length][Level.values().length];

    LogRoutes(LoggingConfiguration configuration) {
        this.timestamp = configuration.timestamp();
        // The process has only one facility, so the last one that is set wins.
        String word = configuration.defaults().syslogFacility();
        for (LogSettings own : configuration.subsystems().values()) {
            word = own.syslogFacility();
        }
        this.facility = SyslogFacility.numberOf(word);
        for (LogSubsystem subsystem : LogSubsystem.values()) {
            settings.put(subsystem, configuration.of(subsystem.name()));
            for (Level level : Level.values()) {
                shown[subsystem.ordinal()][level.ordinal()] =
                        isOnStderr(subsystem, level) || isInSyslog(subsystem, level) || file(subsystem, level) != null;
            }
        }
    }

    LoggingConfiguration.Timestamp timestamp() {
        return timestamp;
    }

    int facility() {
        return facility;
    }

    boolean isShown(LogSubsystem subsystem, Level level) {
        return shown[subsystem.ordinal()][level.ordinal()];
    }

    boolean isOnStderr(LogSubsystem subsystem, Level level) {
        LogSettings of = of(subsystem);
        return of.toStderr() && level.isShownAt(of.fileThreshold());
    }

    boolean isInSyslog(LogSubsystem subsystem, Level level) {
        LogSettings of = of(subsystem);
        return of.toSyslog() && level.isShownAt(of.syslogThreshold());
    }

    /** Returns the file to which the line is written, or {@code null}. */
    @Nullable
    String file(LogSubsystem subsystem, Level level) {
        LogSettings of = of(subsystem);
        return of.toLogfile() && level.isShownAt(of.fileThreshold()) ? of.logfile() : null;
    }

    private LogSettings of(LogSubsystem subsystem) {
        return settings.getOrDefault(subsystem, LogSettings.DEFAULT);
    }
}
