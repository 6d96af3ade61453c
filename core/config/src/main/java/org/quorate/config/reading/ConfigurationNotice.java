package org.quorate.config.reading;

import org.quorate.base.log.Level;
import org.quorate.base.log.Subsystem;

/**
 * A log line that reading a configuration causes.
 *
 * @param key the key that the notice is about, as the map has it; empty if it is not about a single key
 * @param text complete, not a template
 */
public record ConfigurationNotice(NoticeCode code, String key, Subsystem subsystem, Level level, String text) {
    /** Creates a notice that is not about a single key. */
    public ConfigurationNotice(NoticeCode code, Subsystem subsystem, Level level, String text) {
        this(code, "", subsystem, level, text);
    }
}
