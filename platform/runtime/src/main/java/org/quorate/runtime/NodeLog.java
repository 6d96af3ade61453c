package org.quorate.runtime;

import java.util.List;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.logging.LoggingConfiguration;

/** The destination of a node's log lines. */
public interface NodeLog extends Log {
    /** Logs a line. Its arguments must be immutable. */
    void log(LogEvent event);

    @Override
    default void log(LogSubsystem subsystem, Level level, String template, Object... arguments) {
        log(EventData.MESSAGE, subsystem, level, template, arguments);
    }

    @Override
    default void log(EventData data, LogSubsystem subsystem, Level level, String template, Object... arguments) {
        if (isEnabled(subsystem, level)) {
            log(new LogEvent(System.nanoTime(), subsystem, level, template, List.of(arguments), data));
        }
    }

    /** Applies the logging section of the configuration that is now in effect. */
    void apply(LoggingConfiguration configuration);

    /** Closes and reopens the log files (spec 30 §6.6). */
    void reopen();
}
