package org.quorate.base.log;

import java.util.Locale;

/** The syslog priorities plus trace, most severe first, with the names that corosync prints (spec 50 §7.2). */
public enum Level {
    EMERG,
    ALERT,
    CRIT,
    ERROR,
    WARNING,
    NOTICE,
    INFO,
    DEBUG,
    TRACE;

    /** Returns the name as it is printed, for example {@code "warning"}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a sink that shows everything up to {@code threshold} shows this level. */
    public boolean isShownAt(Level threshold) {
        return compareTo(threshold) <= 0;
    }
}
