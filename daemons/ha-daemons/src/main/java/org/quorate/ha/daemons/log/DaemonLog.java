package org.quorate.ha.daemons.log;

import org.quorate.base.log.Level;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;

/** The log of the CRM or of the LRM. They share one process, so each line begins with the daemon's name. */
public final class DaemonLog implements HaLog {
    private final String name;
    private final JournalWriter journal;
    private final FencingNotifier notifier;

    public DaemonLog(String name, JournalWriter journal, FencingNotifier notifier) {
        this.name = name;
        this.journal = journal;
        this.notifier = notifier;
    }

    @Override
    public void log(Level level, String message) {
        journal.log(level, name + ": " + message);
    }

    /** Each event has a line as well, so only the history needs it. */
    @Override
    public void event(HaEvent event) {}

    @Override
    public void notifyFencing(String node, boolean succeeded, String text) {
        notifier.report(node, succeeded, text);
    }
}
