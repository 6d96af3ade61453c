package org.quorate.config.reading;

import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;

/**
 * A log line that results from reading a configuration.
 *
 * @param key the cmap key that the notice is about; empty if it is not about a single key
 * @param text the complete text, not a template
 */
public record ConfigurationNotice(NoticeCode code, String key, LogSubsystem subsystem, Level level, String text) {
    /** Creates a notice that is not about a single key. */
    public ConfigurationNotice(NoticeCode code, LogSubsystem subsystem, Level level, String text) {
        this(code, "", subsystem, level, text);
    }
}
